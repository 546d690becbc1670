package io.coxswain.server.statemachine.apply;

import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;

/// Builds and applies the Raft log entries that raise the cluster's feature level or set its
/// incarnation ID.
public final class LevelEntries {
  /// The lowest level at which a quorum recovery starts a new incarnation.
  public static final FeatureLevel RECOVERY_LEVEL = FeatureLevel.THREE;

  private LevelEntries() {}

  /// Returns the payload of the entry that gives the cluster a new incarnation ID after a quorum
  /// recovery. No client waits for this entry.
  public static Payload recoveryPayload(long incarnation) {
    FeatureLevelChange change =
        FeatureLevelChange.newBuilder()
            .setLevel(RECOVERY_LEVEL.number())
            .setIncarnation(incarnation)
            .setRecovery(true)
            .build();
    return new Payload.Command(
        RequestEncoder.encode(
            RECOVERY_LEVEL, 0, 0, Caller.MEMBER, RequestKind.FEATURE_LEVEL, change));
  }

  /// Whether applying an entry raises a cluster to this level or a higher one.
  public static boolean raisesLevelTo(FeatureLevel level, Entry entry) {
    return entry.payload() instanceof Payload.Command(var bytes)
        && Request.parse(bytes, entry.index()).getCoxswainFeatureLevel().getLevel()
            >= level.number();
  }

  /// @param index the log index of the entry
  /// @param revision the store's revision at that entry
  static ClusterLevel apply(
      ClusterLevel before, FeatureLevelChange change, long index, long revision) {
    FeatureLevel level =
        FeatureLevel.requireSupported(change.getLevel(), "Raft log entry " + index);
    return change.getRecovery()
        ? before.afterQuorumRecovery(change.getIncarnation(), revision)
        : before.raisedTo(level, change.getIncarnation());
  }
}
