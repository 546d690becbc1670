package io.coxswain.server.sim.features;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.cluster.backup.ExportedStore;
import io.coxswain.server.cluster.backup.SnapshotFile;
import io.coxswain.server.cluster.bootstrap.Restore;
import io.coxswain.server.cluster.state.AppliedState;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.PowerCut;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.model.LogModel;
import io.coxswain.server.sim.model.StateModel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Replaces the cluster with one that is restored from a snapshot file, with random options and sometimes a power cut.
public final class ClusterRestore {
  private static final long BUMP = 1_000_000_000L;
  private static final int CUT_WITHIN_CHANGES = 40;

  private final SimulatedCluster cluster;
  private final ModelObserver model;
  private final SeededRandomness random;

  public ClusterRestore(SimulatedCluster cluster, ModelObserver model) {
    this.cluster = cluster;
    this.model = model;
    this.random = cluster.world().split();
  }

  /// Restores the workload's newest backup, or else a snapshot of the leader.
  ///
  /// @param addHosts adds the initial members of the new cluster without starting them
  /// @return the number of the feature level that the new cluster must reach
  public int run(Workload before, Supplier<List<SimulatedHost>> addHosts) {
    Backup backup = before.newestBackup().orElseGet(this::snapshotOfLeader);
    Set<Feature> features = model.inEffect(backup.state());
    long bump = random.chance(0.5) ? BUMP : 0;
    boolean locksUsers = backup.state().auth().isEnabled() && random.chance(0.2);
    cluster.hosts().forEach(SimulatedHost::goForGood);
    cluster.beginAnew();
    List<SimulatedHost> hosts = addHosts.get();
    StateModel state = backup.state().restored(bump, locksUsers);
    model.expectRestore(new LogModel(hosts.size(), state));
    if (bump > 0) {
      cluster.skippedTo(state.keys().revision(), true);
    }
    for (SimulatedHost host : hosts) {
      cluster.note(
          host.name(),
          "is restored from entry %d with a bump of %d".formatted(backup.index(), bump));
      NodeConfig.Bootstrap flags = host.config().bootstrap();
      restore(
          host,
          new Restore.Request(
              host.name(),
              flags.cluster(),
              flags.token(),
              () -> SnapshotFile.open(ExportedStore.fileOf(backup.file().toByteArray()), false),
              bump,
              locksUsers ? RestoreConfig.Users.LOCK : RestoreConfig.Users.KEEP,
              RestoreConfig.Follows.NONE));
    }
    cluster.await(
        "the restored cluster has a leader",
        () -> {
          hosts.forEach(SimulatedHost::start);
          return !cluster.members().isEmpty();
        });
    cluster.count(Mark.CLUSTER_RESTORED);
    model.completed(Feature.RESTORE, features);
    return backup.state().level();
  }

  private Backup snapshotOfLeader() {
    if (!cluster.runUntil(Duration.ofSeconds(20), () -> cluster.leader().isPresent())) {
      // A full disk can stop a member after the restart that its fault has scheduled.
      cluster.await(
          "a member leads",
          () -> {
            cluster.reachableHosts().forEach(SimulatedHost::start);
            return cluster.leader().isPresent();
          });
    }
    AppliedState state = cluster.leader().flatMap(SimulatedHost::core).orElseThrow().state();
    try {
      return Backup.replay(
          ByteString.copyFrom(new ExportedStore(state::scanStore).snapshot()),
          List.of(),
          model.log());
    } catch (IOException failure) {
      throw new AssertionError("the leader cannot export a snapshot", failure);
    }
  }

  private void restore(SimulatedHost host, Restore.Request request) {
    SimulatedDisk disk = host.disk();
    Restore restore =
        new Restore(
            disk,
            ModelStateStore.on(disk, random),
            MemoryPlan.DEFAULT,
            MemberCore.configuredTiming(host.config().timing()));
    disk.trouble()
        .cutPowerAfter(random.chance(0.3) ? random.below(CUT_WITHIN_CHANGES) : Integer.MAX_VALUE);
    do {
      try {
        var _ = restore.run(request);
      } catch (PowerCut _) {
        cluster.count(Mark.RESTORE_INTERRUPTED);
      } catch (IOException failure) {
        throw new AssertionError(host.name() + " cannot be restored", failure);
      }
      disk.crash();
      disk.trouble().cutPowerAfter(Integer.MAX_VALUE);
    } while (disk.exists(DataLayout.RESTORING) || !disk.exists(DataLayout.MEMBER));
  }
}
