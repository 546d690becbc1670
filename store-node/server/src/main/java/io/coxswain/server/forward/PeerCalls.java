package io.coxswain.server.forward;

import io.coxswain.api.peer.FeatureSupport;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.server.consensus.MembershipProposer;
import io.coxswain.server.lease.LeaseReads.TimeToLive;
import io.coxswain.server.mvcc.HashAnswer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Requests that only another member can answer. Thread-safe; nothing blocks. Questions fail with
/// `RequestFailed` when the one who is asked can't be reached, or doesn't lead where only the leader knows.
public interface PeerCalls extends MembershipProposer.ToLeader {

  /// Has the leader renew a lease.
  CompletableFuture<Long> renew(long leader, long leaseId);

  /// Asks the leader how much is left of a lease.
  CompletableFuture<Optional<TimeToLive>> inspect(long leader, long leaseId);

  /// Asks a member for a hash of everything up to a revision.
  ///
  /// @param own how long this member took for the same hash
  CompletableFuture<HashAnswer> hash(long member, long revision, Duration own);

  /// Asks a member for its telemetry, and shows it an assessment.
  CompletableFuture<Telemetry> telemetry(long member, Assessment assessment);

  /// Asks a member which feature level it supports.
  CompletableFuture<FeatureSupport> features(long member);
}
