package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.raft.HardState;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/// Tracks callers that wait until the leader's own entries are committed. A quorum of followers can
/// commit them while the leader's disk is stalled. Confined to the consensus lane.
final class CommitWaiters {
  private record Waiter(ConsensusEvent.CommitAsLeader request, long lastIndex) {}

  /// In log order.
  private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

  /// @param lastIndex the index at which the request's last entry was appended
  void add(ConsensusEvent.CommitAsLeader request, long lastIndex) {
    waiters.add(new Waiter(request, lastIndex));
  }

  /// Completes the waiters whose entries are committed. After a term change it fails all of them,
  /// because the commit index may then refer to another leader's entries.
  void onHardState(HardState state) {
    while (!waiters.isEmpty() && waiters.element().request().term() != state.term()) {
      fail(waiters.remove().request().committed(), WireError.NOT_LEADER);
    }
    while (!waiters.isEmpty() && waiters.element().lastIndex() <= state.commit()) {
      waiters.remove().request().committed().complete(null);
    }
  }

  /// Fails the waiters that began before `cutoffNanos`.
  void expire(long cutoffNanos) {
    while (!waiters.isEmpty() && waiters.element().request().startNanos() - cutoffNanos <= 0) {
      fail(waiters.remove().request().committed(), WireError.TIMEOUT);
    }
  }

  static void fail(CompletableFuture<Void> committed, WireError error) {
    committed.completeExceptionally(new RequestFailed(error));
  }
}
