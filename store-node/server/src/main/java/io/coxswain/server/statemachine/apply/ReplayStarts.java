package io.coxswain.server.statemachine.apply;

import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.migration.ImportState;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.storage.mvcc.TenantRecords;
import java.io.IOException;
import java.util.List;

/// Saves and restores the state that is needed to replay the Raft log on top of a snapshot. A plain
/// restore drops this state. A replay needs it because it affects the results of later entries:
/// alarms and the cluster role reject writes, and the timing sets the minimum lease TTL. The
/// tenants are included because etcd's snapshot format has no other place for them.
public final class ReplayStarts {
  private ReplayStarts() {}

  public static ReplayStart load(StateStore.View view, AppliedMetadata applied) throws IOException {
    ReplayStart.Builder start =
        ReplayStart.newBuilder()
            .setIndex(applied.index())
            .addAllAlarms(AlarmStore.load(view).activeAlarms())
            .setTiming(toWire(applied.timing().current()))
            .setFeatureLevel(applied.features().level().number())
            .setIncarnation(applied.features().incarnation())
            .addAllTenants(TenantRecords.load(view))
            .setImporting(ImportGate.load(view).getPhase() == ImportState.Phase.FOLLOWING);
    StandbyState standby = StandbyGate.load(view);
    return (standby.equals(StandbyState.getDefaultInstance()) ? start : start.setStandby(standby))
        .build();
  }

  /// Writes everything in `start` except the tenants to a newly restored store.
  public static void put(
      StateStore.Batch batch, AppliedMetadata initialMetadata, ReplayStart start) {
    var wire = start.getTiming();
    TimingHistory timing =
        wire.getEpoch() == 0
            ? initialMetadata.timing()
            : TimingHistory.of(
                new Timing(
                    wire.getEpoch(),
                    wire.getHeartbeatNanos(),
                    wire.getElectionNanos(),
                    wire.getJitterNanos()));
    ClusterLevel features = new ClusterLevel(levelOf(start), start.getIncarnation(), List.of());
    MetadataRecords.put(
        batch,
        initialMetadata,
        initialMetadata.withAppliedIndex(start.getIndex(), 1).with(timing).with(features));
    start.getAlarmsList().forEach(alarm -> AlarmStore.put(batch, alarm));
    if (start.hasStandby()) {
      StandbyGate.put(batch, start.getStandby());
    }
  }

  /// Returns the feature level of the cluster from which the snapshot was taken.
  ///
  /// @throws io.coxswain.server.base.fault.StoreFault `FORMAT_TOO_NEW` if this version does not
  ///     support that level
  public static FeatureLevel levelOf(ReplayStart start) {
    return FeatureLevel.requireSupported(start.getFeatureLevel(), "The snapshot");
  }

  /// Converts a timing to its `coxswain.admin.v1` message.
  public static io.coxswain.api.admin.Timing toWire(Timing timing) {
    return io.coxswain.api.admin.Timing.newBuilder()
        .setEpoch(timing.epoch())
        .setHeartbeatNanos(timing.heartbeatNanos())
        .setElectionNanos(timing.electionNanos())
        .setJitterNanos(timing.jitterNanos())
        .build();
  }
}
