package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Pending leadership transfers. Confined to the consensus lane.
final class LeaderTransfers {
  private final List<Transfer> waiting = new ArrayList<>();

  private record Transfer(long target, CompletableFuture<Void> done, long startNanos) {}

  /// Registers a transfer, or completes `done` at once if the transfer is invalid or unnecessary.
  ///
  /// @return whether the core must start the transfer
  boolean begin(RaftStatus status, long target, CompletableFuture<Void> done, long nowNanos) {
    if (status.role() != RoleKind.LEADER) {
      done.completeExceptionally(new RequestFailed(WireError.NOT_LEADER));
    } else if (!status.conf().isVoter(target)) {
      done.completeExceptionally(new RequestFailed(WireError.BAD_LEADER_TRANSFEREE));
    } else if (target == status.id()) {
      done.complete(null);
    } else {
      waiting.add(new Transfer(target, done, nowNanos));
      return true;
    }
    return false;
  }

  /// Completes the transfers whose target is the new leader.
  void onLeaderChange(long leader) {
    waiting.removeIf(transfer -> {
      boolean reached = transfer.target == leader;
      if (reached) {
        transfer.done.complete(null);
      }
      return reached;
    });
  }

  /// Fails the transfers that began before `cutoffNanos`.
  void expire(long cutoffNanos) {
    waiting.removeIf(transfer -> {
      boolean expired = transfer.startNanos - cutoffNanos < 0;
      if (expired) {
        transfer.done.completeExceptionally(new RequestFailed(WireError.TIMEOUT));
      }
      return expired;
    });
  }
}
