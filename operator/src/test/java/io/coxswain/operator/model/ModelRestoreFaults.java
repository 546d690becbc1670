package io.coxswain.operator.model;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.Switch;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.BackupSpecBuilder;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.ImportSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.RestoreSpecFromBuilder;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.operator.view.TaskView;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Random restores, imports, promotions of a standby, recreated StoreTasks and failed reads in one history.
final class ModelRestoreFaults {
  private static final BackupStorageSpec STORAGE =
      BackupStorageSpecBuilder.builder().claimName("backups").build();
  private static final long GOOD_REVISION = 5;
  private static final long BAD_REVISION = 4;
  private static final int SECONDS_BETWEEN = 12;

  private final Random random;
  private final ModelWorld world;
  private final ModelCluster cluster;
  private final boolean active;

  ModelRestoreFaults(long seed, ModelWorld world) {
    this.random = new Random(new Random(seed).nextLong());
    this.world = world;
    this.cluster = world.cluster;
    this.active = random.nextInt(3) == 0;
    cluster.helpers.failsWith = "--revision=" + BAD_REVISION;
    // The recorded seeds depend on this draw.
    var _ = random.nextInt(4);
    if (active && random.nextInt(4) == 0) {
      cluster.helpers.importFrom =
          ImportSpecBuilder.builder().endpoints(List.of("http://etcd:2379")).build();
      cluster.helpers.importer =
          ImportReport.newBuilder().setPhase(ImportReport.Phase.FOLLOWING).build();
    } else if (!active && random.nextInt(6) == 0) {
      cluster.helpers.standby =
          new StandbySpec(
              StandbySpec.InitialRole.PRIMARY, List.of("https://east:2379"), "root", STORAGE);
      cluster.helpers.role = StandbyStatus.Role.STANDBY;
      cluster.helpers.replicator = ReplicatorReport.newBuilder().setCaughtUp(true).build();
    }
  }

  /// What happens in one second, in words; empty if nothing does.
  String next() {
    if (!active) {
      return cluster.helpers.standby != null && random.nextInt(200) == 0 ? promote() : "";
    }
    switchOverIfOrdered();
    if (cluster.helpers.backup != null && random.nextInt(5) == 0) {
      return schedule(null);
    }
    if (random.nextInt(4) == 0) {
      List<FailedRead> reads = FailedRead.all(cluster);
      world.failsNext =
          random.nextBoolean() ? FailedRead.TASKS : reads.get(random.nextInt(reads.size()));
    }
    if (random.nextInt(SECONDS_BETWEEN) > 0) {
      return "";
    }
    return switch (random.nextInt(8)) {
      case 0 -> restore(GOOD_REVISION);
      case 1 -> restore(BAD_REVISION);
      case 2 -> finishImport();
      case 3 -> {
        cluster.helpers.evictRestorePod();
        yield "a running restore pod is evicted";
      }
      case 4, 5 -> recreate();
      case 6 -> schedule("61 3 * * *");
      default ->
          // Staging discards an earlier restore that no member has started from.
          cluster.status.openRecovery().isEmpty()
                  && cluster.tasks.all.removeIf(
                      task -> task.isUnfinished() && task.spec().restore() != null)
              ? "the open restore tasks are deleted"
              : "";
    };
  }

  /// Whether the first member still lacks the imported data. The model cannot start members without them, so nobody may scale it by hand.
  boolean awaitsImport() {
    return cluster.helpers.importFrom != null && cluster.helpers.taken.isEmpty();
  }

  /// Completes an import, so that the cluster can come to rest.
  void end() {
    var _ = promote();
    cluster.helpers.standby = null;
    world.failsNext = FailedRead.NONE;
    cluster.helpers.backup = null;
    if (cluster.helpers.importer != null) {
      cluster.helpers.switches.add("by-hand");
      switchOverIfOrdered();
    }
  }

  private String restore(long revision) {
    RestoreSpec restore =
        new RestoreSpec(
            RestoreSpecFromBuilder.builder().storage(STORAGE).build(),
            new RestoreSpec.At(null, revision),
            null,
            null,
            null);
    cluster.tasks.ask(
        "restore-at-" + cluster.upMillis,
        StoreTaskSpec.restore("config", restore).withDeadlineSeconds(120));
    return "StoreTask: restore to revision " + revision;
  }

  /// A mistyped schedule keeps the cluster from being `Ready`, so it is corrected soon.
  private String schedule(@Nullable String cron) {
    cluster.helpers.backup =
        cron == null ? null : BackupSpecBuilder.builder().storage(STORAGE).schedule(cron).build();
    return "spec.backup.schedule=" + cron;
  }

  private String recreate() {
    List<TaskView> succeeded =
        cluster.tasks.all.stream()
            .filter(task -> task.status().phase() == StoreTaskStatus.Phase.SUCCEEDED)
            .toList();
    succeeded.forEach(task -> cluster.tasks.recreate(task, ""));
    return succeeded.isEmpty() ? "" : "the succeeded tasks are recreated";
  }

  private String finishImport() {
    cluster.tasks.ask(
        "switch-at-" + cluster.upMillis,
        StoreTaskSpec.finishImport("config", null).withDeadlineSeconds(60));
    return "StoreTask: finishImport";
  }

  private void switchOverIfOrdered() {
    cluster.helpers.switches.stream()
        .findFirst()
        .ifPresent(request ->
            cluster.helpers.importer =
                ImportReport.newBuilder()
                    .setPhase(ImportReport.Phase.FINISHED)
                    .setLastSwitch(
                        Switch.newBuilder().setRequest(request).setStep(Switch.Step.SUCCEEDED))
                    .build());
  }

  private String promote() {
    cluster.helpers.role = StandbyStatus.Role.PRIMARY;
    return "the standby is promoted";
  }
}
