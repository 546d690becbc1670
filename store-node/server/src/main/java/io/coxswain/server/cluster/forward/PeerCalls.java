package io.coxswain.server.cluster.forward;

import io.coxswain.api.peer.FeatureSupport;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.server.cluster.consensus.MembershipProposer;
import io.coxswain.server.statemachine.lease.LeaseReads.TimeToLive;
import io.coxswain.server.storage.mvcc.KvHashResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Requests to other members. Thread-safe, never blocks. A call fails with `RequestFailed` if the
/// member is unreachable, or if the request needs the leader and the member is not the leader.
public interface PeerCalls extends MembershipProposer.ToLeader {

  /// Asks the leader to renew a lease.
  CompletableFuture<Long> renewLease(long leader, long leaseId);

  /// Asks the leader for a lease's remaining TTL.
  CompletableFuture<Optional<TimeToLive>> timeToLive(long leader, long leaseId);

  /// Asks a member for a hash of everything up to a revision.
  ///
  /// @param localDuration how long this member took for the same hash
  CompletableFuture<KvHashResult> requestHash(long member, long revision, Duration localDuration);

  /// Sends an assessment to a member and returns that member's telemetry.
  CompletableFuture<Telemetry> exchangeTelemetry(long member, Assessment assessment);

  /// Asks a member which feature level it supports.
  CompletableFuture<FeatureSupport> queryFeatureSupport(long member);
}
