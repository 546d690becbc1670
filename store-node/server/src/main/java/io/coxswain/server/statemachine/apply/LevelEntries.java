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

  /// The lowest level at which a quorum recovery can raise the revision.
  public static final FeatureLevel BUMP_LEVEL = FeatureLevel.FOUR;

  /// The number of revisions that a quorum recovery skips. It is a tenth of the default of a restore
  /// and of a forced promotion, so that those end higher even if they do not know of the recovery.
  public static final long RECOVERY_BUMP = 100_000_000;

  private LevelEntries() {}

  /// Returns the payload of the entry that gives the cluster a new incarnation ID after a quorum
  /// recovery. No client waits for this entry.
  ///
  /// @param bumpsRevision whether the entry also raises the revision, which needs [#BUMP_LEVEL]
  public static Payload recoveryPayload(long incarnation, boolean bumpsRevision) {
    FeatureLevel level = bumpsRevision ? BUMP_LEVEL : RECOVERY_LEVEL;
    FeatureLevelChange change =
        FeatureLevelChange.newBuilder()
            .setLevel(level.number())
            .setIncarnation(incarnation)
            .setRecovery(true)
            .setBumpRevision(bumpsRevision ? RECOVERY_BUMP : 0)
            .build();
    return new Payload.Command(
        RequestEncoder.encode(level, 0, 0, Caller.MEMBER, RequestKind.FEATURE_LEVEL, change));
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
