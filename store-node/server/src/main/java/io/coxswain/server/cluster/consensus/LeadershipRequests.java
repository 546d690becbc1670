package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.statemachine.contract.Leadership;
import java.util.concurrent.CompletableFuture;

/// Requests the Raft status and leader transfers from the consensus lane. Thread-safe, never
/// blocks.
public record LeadershipRequests(Mailbox<ConsensusEvent> consensus) implements Leadership {
  /// Returns the Raft status. The future completes on the consensus lane.
  public CompletableFuture<RaftStatus> raftStatus() {
    CompletableFuture<RaftStatus> status = new CompletableFuture<>();
    return consensus.offerUrgent(new ConsensusEvent.Describe(status))
        ? status
        : stoppedErrorFuture();
  }

  @Override
  public CompletableFuture<Void> transferTo(long targetId) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    return consensus.offerUrgent(new ConsensusEvent.Transfer(targetId, done))
        ? done
        : stoppedErrorFuture();
  }

  /// Transfers leadership to the voter with the longest log. Completes with false if this member is
  /// not the leader or no other voter responds. Fails like [#transferTo(long)].
  ///
  /// @param excludedSuccessor a member to exclude, or [io.coxswain.raft.MemberId#NONE]
  public CompletableFuture<Boolean> stepDown(long excludedSuccessor) {
    return raftStatus()
        .thenCompose(status ->
            status
                .bestTransferee(excludedSuccessor)
                .map(target -> transferTo(target).thenApply(_ -> true))
                .orElseGet(() -> CompletableFuture.completedFuture(false)));
  }

  private static <T> CompletableFuture<T> stoppedErrorFuture() {
    return CompletableFuture.failedFuture(new RequestFailed(WireError.STOPPED));
  }
}
