package io.coxswain.tools.standby;

import io.coxswain.api.standby.FenceCause;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;

/// The clients of the local and the remote cluster of a primary and standby pair. Each thread needs
/// its own instance.
public record Pair(Cluster local, Cluster remote, PairMemory memory) {
  private static final int OBSERVE_ATTEMPTS = 5;

  Match readState() throws IOException {
    return readState(local.describe());
  }

  /// Returns the state of the pair. A switchover between two reads would look like two primaries, so
  /// the local status is read again after the remote one. `FOLLOWING` needs no such confirmation,
  /// because a member ignores a replay that is out of date.
  ///
  /// @param first a local status that was just read
  Match readState(StandbyStatus first) throws IOException {
    StandbyStatus before = first;
    for (int attempt = 0; attempt < OBSERVE_ATTEMPTS; attempt++) {
      Match match = PairTable.match(memory.withDivergence(before), describeRemote());
      if (match.state() == PairState.FOLLOWING) {
        return match;
      }
      StandbyStatus after = local.describe();
      if (isSamePhase(before, after)) {
        return match;
      }
      before = after;
    }
    throw new IOException(
        "the local cluster keeps changing its role or identity; check that --endpoints names only"
            + " one cluster");
  }

  StandbyStatus describeRemote() throws IOException {
    StandbyStatus other = remote.describe();
    memory.recordRemote(other);
    return other;
  }

  /// Whether two statuses of one cluster have the same incarnation ID, role and last promotion, and
  /// agree on whether the cluster is attached to a primary.
  static boolean isSamePhase(StandbyStatus before, StandbyStatus after) {
    return before.getIncarnation() == after.getIncarnation()
        && before.getState().getRole() == after.getState().getRole()
        && Epochs.lastPromotionIndex(before) == Epochs.lastPromotionIndex(after)
        && (before.getState().getPrimary().getIndex() == 0)
            == (after.getState().getPrimary().getIndex() == 0);
  }

  Cluster firstClusterOf(Match match) {
    return match.localIsSecond() ? remote : local;
  }

  Cluster secondClusterOf(Match match) {
    return match.localIsSecond() ? local : remote;
  }

  static StandbyChange.Builder fenceRequest(StandbyStatus target, StandbyStatus successor) {
    return StandbyChange.newBuilder()
        .setFence(
            StandbyChange.Fence.newBuilder()
                .setTarget(target.getIncarnation())
                .setSuccessor(successor.getIncarnation())
                .mergeCause(
                    FenceCause.newBuilder()
                        .setTargetEpoch(Epochs.lastPromotionIndex(target))
                        .setSuccessorEpoch(Epochs.lastPromotionIndex(successor))
                        .setSuccessorRevision(successor.getRevision())
                        .build()));
  }
}
