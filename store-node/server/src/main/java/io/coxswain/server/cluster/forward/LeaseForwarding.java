package io.coxswain.server.cluster.forward;

import com.google.protobuf.ByteString;
import io.coxswain.server.statemachine.lease.LeaseReads;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.lease.Lessor;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Serves lease requests. Keepalives and TTL queries go to the leader's lessor, which tracks
/// expiry. The leases and their keys are replicated, so they are read locally. Thread-safe.
public final class LeaseForwarding implements LeaseReads {
  private final long memberId;
  private final LeaderCalls leader;
  private final Lessor lessor;
  private final LeaseStore leases;
  private final PeerCalls peers;

  public LeaseForwarding(
      long memberId, LeaderCalls leader, Lessor lessor, LeaseStore leases, PeerCalls peers) {
    this.leases = leases;
    this.memberId = memberId;
    this.leader = leader;
    this.lessor = lessor;
    this.peers = peers;
  }

  @Override
  public CompletableFuture<Long> keepAlive(long leaseId) {
    return leader.call(
        id -> id == memberId ? lessor.renew(leaseId) : peers.renewLease(id, leaseId));
  }

  @Override
  public CompletableFuture<Optional<TimeToLive>> timeToLive(long leaseId) {
    return leader.call(
        id -> id == memberId ? lessor.timeToLive(leaseId) : peers.timeToLive(id, leaseId));
  }

  @Override
  public List<ByteString> keys(long leaseId) {
    return leases.keysOf(leaseId);
  }

  @Override
  public NavigableSet<ByteString> sortedKeys(long leaseId) {
    return leases.sortedKeysOf(leaseId);
  }

  @Override
  public int count() {
    return leases.size();
  }

  @Override
  public List<Long> list() {
    return lessor.leaseIds();
  }
}
