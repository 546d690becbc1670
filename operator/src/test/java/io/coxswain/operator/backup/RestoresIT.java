package io.coxswain.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.Switch;
import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.FailedRead;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelHelpers;
import io.coxswain.operator.model.ModelUsers;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.model.Tier;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.VolumeView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores and imports in the model, also with the operator broken at each of its writes.
class RestoresIT {
  static final BackupStorageSpec STORAGE = new BackupStorageSpec(null, "backups", null);

  private static RestoreSpec to(long revision) {
    return new RestoreSpec(
        new RestoreSpec.From(null, STORAGE, null, null), new RestoreSpec.At(null, revision), null);
  }

  private static void askForRestore(ModelCluster cluster) {
    cluster.tasks.ask(
        "undo", new StoreTaskSpec("config", null, null, null, null, null, to(5), null));
  }

  private static Decision live(ModelWorld world, ModelWire wire, int passes) {
    for (int i = 0; i < passes; i++) {
      world.breathe();
      world.pass(wire);
    }
    assertThat(world.acts.crimes()).isEmpty();
    return world.decide();
  }

  private static Decision live(ModelWorld world) {
    return live(world, ModelWire.sound(), 60);
  }

  @ParameterizedTest
  @EnumSource(ModelWire.Break.class)
  void aClusterIsBornFromOneRestore(ModelWire.Break how) {
    var _ =
        ModelWire.breakingAtEach(
            how,
            wire -> {
              ModelWorld world = new ModelWorld(ModelCluster.applied(3));
              world.cluster.helpers.restore = to(5);
              live(world, wire, 12);
              assertThat(world.settle()).isTrue();
              world.cluster.status = StoreClusterStatus.UNWRITTEN;
              live(world, ModelWire.sound(), 12);
              assertThat(world.cluster.helpers.taken).hasSize(1);
              assertThat(world.cluster.status.ready()).isEqualTo("3/3");
            });
  }

  @Test
  void aBirthWaitsUntilItsSpecIsCorrected() {
    ModelWorld world = new ModelWorld(ModelCluster.applied(3));
    world.cluster.helpers.restore =
        new RestoreSpec(new RestoreSpec.From("typo", null, null, null), null, null);
    world.cluster.storageClass = ModelCluster.NO_SUCH_CLASS;
    assertThat(live(world).text()).contains("no verified StoreBackup typo");
    world.cluster.storageClass = null;
    world.cluster.helpers.restore = to(4);
    world.cluster.helpers.failsWith = "--revision=4";
    assertThat(live(world))
        .isEqualTo(new Decision.Blocked(Reason.RESTORE_FAILING, "no such moment"));
    assertThat(world.cluster.pods).isEmpty();
    world.cluster.helpers.restore = to(5);
    assertThat(world.settle()).isTrue();
    assertThat(world.cluster.helpers.taken.getFirst()).contains("--revision=5");
  }

  @Test
  void aSpecThatIsAppliedAgainRestoresNothingOverItsVolumes() {
    ModelWorld world = new ModelWorld(ModelCluster.atRest(3));
    world.cluster.deleteAndApplyAgain();
    world.cluster.helpers.restore = to(5);
    assertThat(live(world).why()).isEqualTo(Reason.FOREIGN_VOLUME);
    world.cluster.adoptExisting = true;
    assertThat(world.settle()).isTrue();
    assertThat(world.cluster.status.restore()).isNull();
  }

  @ParameterizedTest
  @EnumSource(ModelWire.Break.class)
  void inPlaceAllVolumesStay(ModelWire.Break how) {
    var _ =
        ModelWire.breakingAtEach(
            how,
            wire -> {
              ModelWorld world = new ModelWorld(ModelCluster.atRest(3));
              List<String> volumes =
                  world.cluster.volumes.values().stream().map(VolumeView::uid).toList();
              world.cluster.setHearsOfRecoveries = false;
              askForRestore(world.cluster);
              assertThat(live(world, wire, 40).why()).isEqualTo(Reason.VOLUME_KEPT);
              assertThat(world.cluster.tasks.all.getFirst().status().phase())
                  .isEqualTo(Phase.SUCCEEDED);
              assertThat(world.cluster.volumes.values())
                  .extracting(VolumeView::uid)
                  .isEqualTo(volumes);
              assertThat(world.settle()).isTrue();
              assertThat(world.cluster.helpers.taken).hasSize(1);
              assertThat(world.cluster.membersConfig).doesNotContainKey("take-staged");
            });
  }

  @Test
  void aTaskThatIsDeletedAtAnyMomentLeavesOneOfTheTwoClusters() {
    Set<Integer> restores = new HashSet<>();
    for (int passes = 0; passes < 16; passes++) {
      ModelWorld world = new ModelWorld(ModelCluster.atRest(3));
      MemberId before = world.cluster.clusterId;
      askForRestore(world.cluster);
      live(world, ModelWire.sound(), passes);
      world.cluster.tasks.all.clear();
      assertThat(world.settle()).isTrue();
      assertThat(world.cluster.helpers.taken)
          .hasSize(world.cluster.clusterId.equals(before) ? 0 : 1);
      restores.add(world.cluster.helpers.taken.size());
    }
    assertThat(restores).containsOnly(0, 1);
  }

  /// @param outage for how many reconciles the lists fail
  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void failedListsAtAnyMomentDoNotCancelARestore(int outage) {
    for (int passes = 0; passes < 12; passes++) {
      ModelWorld world = askedToRestoreFromAStoreBackup(ModelCluster.atRest(3));
      live(world, ModelWire.sound(), passes);
      world.cluster.tasks.unreadable = true;
      live(world, ModelWire.sound(), outage);
      world.cluster.tasks.unreadable = false;
      world.cluster.helpers.backupsUnreadable = true;
      live(world, ModelWire.sound(), outage);
      world.cluster.helpers.backupsUnreadable = false;
      live(world, ModelWire.sound(), 40);
      assertThat(world.cluster.tasks.all.getFirst().status().phase())
          .as("lists fail after %d reconciles", passes)
          .isEqualTo(Phase.SUCCEEDED);
      assertThat(world.cluster.helpers.taken).hasSize(1);
    }
  }

  /// Each read fails once, in each reconcile of a restore of a cluster with TLS and users.
  @Test
  void noFailedReadChangesTheOutcomeOfARestore() {
    for (int read = 0; ; read++) {
      ModelCluster cluster = ModelCluster.applied(1);
      cluster.tls = TlsSpec.STANDARD;
      cluster.auth = new AuthSpec(true, List.of(ModelUsers.APP));
      assertThat(new ModelWorld(cluster).settle()).isTrue();
      List<FailedRead> reads = FailedRead.all(cluster);
      if (read == reads.size()) {
        return;
      }
      var secrets = Map.copyOf(cluster.secrets);
      ModelWorld world = askedToRestoreFromAStoreBackup(cluster);
      for (int pass = 0; pass < 20; pass++) {
        world.failsNext = reads.get(read);
        world.pass();
        live(world, ModelWire.sound(), 1);
      }
      assertThat(cluster.tasks.all.getFirst().status().phase())
          .as("%s", reads.get(read))
          .isEqualTo(Phase.SUCCEEDED);
      assertThat(cluster.helpers.taken).hasSize(1);
      assertThat(cluster.secrets).as("%s", reads.get(read)).isEqualTo(secrets);
    }
  }

  private static ModelWorld askedToRestoreFromAStoreBackup(ModelCluster cluster) {
    StoreBackupStatus.Snapshot snapshot =
        new StoreBackupStatus.Snapshot(
            "1", "c1", "backups", STORAGE, "2026-01-01T00:00:00Z", 5L, 1L, "00");
    cluster.helpers.backups.add(
        new BackupView(
            cluster.names,
            "nightly",
            "u",
            "1",
            Optional.empty(),
            new StoreBackupStatus(StoreBackupStatus.Phase.VERIFIED, null, snapshot)));
    RestoreSpec restore =
        new RestoreSpec(new RestoreSpec.From("nightly", null, null, null), null, null);
    cluster.tasks.ask(
        "undo", new StoreTaskSpec("config", null, null, null, null, null, restore, null));
    return new ModelWorld(cluster);
  }

  @ParameterizedTest
  @EnumSource(ModelWire.Break.class)
  void anImportIsSwitchedOnlyWhenAskedAndItsImporterGoesOnlyAfterwards(ModelWire.Break how) {
    var _ = ModelWire.breakingAtEach(how, RestoresIT::importAndSwitch);
  }

  private static void importAndSwitch(ModelWire wire) {
    int passes = Tier.choose(10, 40);
    ModelWorld world = new ModelWorld(ModelCluster.applied(3));
    ModelHelpers helpers = world.cluster.helpers;
    helpers.importFrom = new ImportSpec(List.of("http://etcd:2379"), null, null);
    helpers.importer = ImportReport.newBuilder().addProblems("etcd: refused").build();
    assertThat(live(world, wire, passes).text()).contains("etcd: refused");
    ImportReport.Builder report = ImportReport.newBuilder().setPhase(ImportReport.Phase.FOLLOWING);
    helpers.importer = report.build();
    assertThat(live(world, wire, 40).why()).isEqualTo(Reason.IMPORTING);
    assertThat(helpers.taken.getFirst()).contains("--importing=true", "--bump-revision=0");
    assertThat(helpers.switches).isEmpty();

    for (Switch.Step end : List.of(Switch.Step.FAILED, Switch.Step.SUCCEEDED)) {
      world.cluster.tasks.ask(
          end.name(),
          new StoreTaskSpec(
              "config", null, null, null, null, null, null, new StoreTaskSpec.FinishImport(null)));
      live(world, wire, passes);
      assertThat(helpers.switches).contains("uid-of-" + end);
      assertThat(world.cluster.objects)
          .containsKey(new ObjectView.Key("PersistentVolumeClaim", "config-import"));
      helpers.importer =
          report
              .setLastSwitch(Switch.newBuilder().setRequest("uid-of-" + end).setStep(end))
              .setPhase(end == Switch.Step.FAILED ? report.getPhase() : ImportReport.Phase.FINISHED)
              .build();
      live(world, wire, passes);
      assertThat(world.cluster.tasks.all.getLast().status().phase()).hasToString(end.name());
    }
    assertThat(helpers.steps).containsAll(ModelHelpers.STEPS);
    assertThat(world.cluster.objects.keySet()).noneMatch(key -> key.name().equals("config-import"));
  }
}
