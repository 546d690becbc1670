package io.coxswain.tools.standby;

import io.coxswain.api.standby.FenceCause;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;

/// The clients of the local and the remote cluster of a primary and standby pair. Each thread needs
/// its own instance.
public record Pair(Cluster local, Cluster remote, PairMemory memory) {
  Match observe() throws IOException {
    return observe(local.describe());
  }

  /// Returns a state that the pair was in at one moment. The local status is read before and after the
  /// remote one, because a switchover between two reads would look like two primaries.
  ///
  /// @param before a local status that was just read
  Match observe(StandbyStatus before) throws IOException {
    StandbyStatus other = describeRemote();
    StandbyStatus after = local.describe();
    return isSamePhase(before, after)
        ? PairTable.match(memory.withDivergence(before), other)
        : observe(after);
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
        && Epochs.of(before) == Epochs.of(after)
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
                        .setTargetEpoch(Epochs.of(target))
                        .setSuccessorEpoch(Epochs.of(successor))
                        .setSuccessorRevision(successor.getRevision())
                        .build()));
  }
}
