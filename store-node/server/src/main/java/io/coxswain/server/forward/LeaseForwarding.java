package io.coxswain.server.forward;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.server.contract.Causes;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lease.LeaseReads;
import io.coxswain.server.lease.LeaseStore;
import io.coxswain.server.lease.Lessor;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Questions about leases. Those about time go to whoever keeps it: this member's lessor if it leads, else the
/// leader's. Which leases there are, and what they hold, is replicated: this member knows. Thread-safe.
public final class LeaseForwarding implements LeaseReads {
  private final long memberId;
  private final LongSupplier leader;
  private final Lessor lessor;
  private final LeaseStore book;
  private final PeerCalls peers;

  public LeaseForwarding(
      long memberId, LongSupplier leader, Lessor lessor, LeaseStore book, PeerCalls peers) {
    this.book = book;
    this.memberId = memberId;
    this.leader = leader;
    this.lessor = lessor;
    this.peers = peers;
  }

  @Override
  public CompletableFuture<Long> keepAlive(long leaseId) {
    long now = leader.getAsLong();
    if (now == memberId) {
      return retryable(lessor.renew(leaseId));
    }
    return now == 0 ? noLeader() : retryable(peers.renew(now, leaseId));
  }

  @Override
  public CompletableFuture<Optional<TimeToLive>> timeToLive(long leaseId) {
    long now = leader.getAsLong();
    if (now == memberId) {
      return retryable(lessor.inspect(leaseId));
    }
    return now == 0 ? noLeader() : retryable(peers.inspect(now, leaseId));
  }

  @Override
  public List<ByteString> keys(long leaseId) {
    return book.keysOf(leaseId);
  }

  @Override
  public NavigableSet<ByteString> sortedKeys(long leaseId) {
    return book.sortedKeysOf(leaseId);
  }

  @Override
  public int count() {
    return book.size();
  }

  @Override
  public List<Long> list() {
    return lessor.list();
  }

  /// Any member serves these calls, so a lost leadership must reach the client as `UNAVAILABLE`. Clients do not retry `not leader`.
  private static <T> CompletableFuture<T> retryable(CompletableFuture<T> call) {
    return call.exceptionallyCompose(failure ->
        CompletableFuture.failedFuture(
            Causes.of(failure) instanceof RequestFailed failed
                    && failed.error() == WireError.NOT_LEADER
                ? new RequestFailed(WireError.LEADER_CHANGED)
                : failure));
  }

  private static <T> CompletableFuture<T> noLeader() {
    return CompletableFuture.failedFuture(new RequestFailed(WireError.NO_LEADER));
  }
}
