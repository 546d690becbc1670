package io.coxswain.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.Switch;
import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.ImportSpecBuilder;
import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.PodSpecAmountsBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.RestoreSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpecFromBuilder;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.crd.v1alpha1.StoreBackupStatusSnapshotBuilder;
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
import io.coxswain.operator.observe.ModelSidecar;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.Quantity;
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
  static final BackupStorageSpec STORAGE =
      BackupStorageSpecBuilder.builder().claimName("backups").build();

  private static RestoreSpec to(long revision) {
    return new RestoreSpec(
        RestoreSpecFromBuilder.builder().storage(STORAGE).build(),
        new RestoreSpec.At(null, revision),
        null,
        null,
        null);
  }

  private static void askForRestore(ModelCluster cluster) {
    cluster.tasks.ask("undo", StoreTaskSpec.restore("config", to(5)));
  }

  private static Decision live(ModelWorld world, ModelWire wire, int passes) {
    world.run(passes, wire);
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
        RestoreSpecBuilder.builder()
            .from(RestoreSpecFromBuilder.builder().backup("typo").build())
            .build();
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

  /// `RemediesIT` shows that the command succeeds with more memory.
  @ParameterizedTest
  @EnumSource
  void aFailingRestoreIsRetriedWithMoreMemoryAndEndsBesideASidecar(ModelSidecar sidecar) {
    ModelWorld world = new ModelWorld(ModelCluster.applied(3));
    ModelHelpers helpers = world.cluster.helpers;
    world.cluster.nodes.sidecar = sidecar;
    helpers.restore = to(5);
    helpers.restoreNeedsBytes = 1L << 30;
    assertThat(live(world).text()).contains("Raise the memory limit");

    world.cluster.pod =
        PodSpec.of(
            new PodSpec.Resources(
                null, PodSpecAmountsBuilder.builder().memory(new Quantity("2Gi")).build()));
    assertThat(world.settle()).isTrue();
    assertThat(helpers.taken).hasSize(1);
    assertThat(helpers.restorePod()).isEmpty();
    assertThat(world.cluster.status.ready()).isEqualTo("3/3");
  }

  @Test
  void aBackupWithAuthenticationIsRestoredOnceTlsAndAuthAreAdded() {
    ModelWorld world = new ModelWorld(ModelCluster.applied(3));
    ModelCluster cluster = world.cluster;
    cluster.helpers.restore = to(5);
    cluster.helpers.failsWith = "--users=keep-if-off";
    assertThat(live(world).conditionReason()).isEqualTo(Reason.RESTORE_FAILING);

    cluster.tls = TlsSpec.STANDARD;
    cluster.auth = new AuthSpec(null, null);
    assertThat(world.settle()).as(() -> world.decide().text()).isTrue();
    assertThat(world.acts.crimes()).isEmpty();
    assertThat(cluster.helpers.taken)
        .singleElement()
        .satisfies(flags -> assertThat(flags).contains("--users=lock"));
    assertThat(cluster.pods.values())
        .hasSize(3)
        .allMatch(pod -> pod.template().transport() == Transport.TLS);
  }

  @Test
  void aSpecThatIsAppliedAgainRestoresNothingOverItsVolumes() {
    ModelWorld world = new ModelWorld(ModelCluster.atRest(3));
    world.cluster.deleteAndApplyAgain();
    world.cluster.helpers.restore = to(5);
    assertThat(live(world).conditionReason()).isEqualTo(Reason.FOREIGN_VOLUME);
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
              askForRestore(world.cluster);
              assertThat(live(world, wire, 40).conditionReason()).isEqualTo(Reason.VOLUME_KEPT);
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

  @ParameterizedTest
  @EnumSource(ModelWire.Break.class)
  void aPvcThatWasUsedButNotYetMarkedIsNotGivenToANewMember(ModelWire.Break how) {
    var _ =
        ModelWire.breakingAtEach(
            how,
            wire -> {
              ModelWorld world = new ModelWorld(ModelCluster.atRest(3));
              askForRestore(world.cluster);
              for (int i = 0; i < 60 && !world.cluster.pods.isEmpty(); i++) {
                live(world, ModelWire.sound(), 1);
              }
              world.cluster.disks.unmark("config-1");
              assertThat(live(world, wire, 40).text())
                  .contains("data-config-1 still holds the data");
            });
  }

  private static ModelWorld askedToRestoreFromAStoreBackup(ModelCluster cluster) {
    StoreBackupStatus.Snapshot snapshot =
        StoreBackupStatusSnapshotBuilder.builder()
            .id("1")
            .clusterId("c1")
            .location("backups")
            .storage(STORAGE)
            .takenAt("2026-01-01T00:00:00Z")
            .revision(5L)
            .sizeBytes(1L)
            .sha256("00")
            .build();
    cluster.helpers.backups.add(
        new BackupView(
            cluster.names,
            "nightly",
            "u",
            "1",
            Optional.empty(),
            new StoreBackupStatus(StoreBackupStatus.Phase.VERIFIED, null, snapshot),
            Optional.empty(),
            false));
    RestoreSpec restore =
        RestoreSpecBuilder.builder()
            .from(RestoreSpecFromBuilder.builder().backup("nightly").build())
            .build();
    cluster.tasks.ask("undo", StoreTaskSpec.restore("config", restore));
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
    helpers.importFrom = ImportSpecBuilder.builder().endpoints(List.of("http://etcd:2379")).build();
    helpers.importer = ImportReport.newBuilder().addProblems("etcd: refused").build();
    assertThat(live(world, wire, passes).text()).contains("etcd: refused");
    ImportReport.Builder report = ImportReport.newBuilder().setPhase(ImportReport.Phase.FOLLOWING);
    helpers.importer = report.build();
    assertThat(live(world, wire, 40).conditionReason()).isEqualTo(Reason.IMPORTING);
    assertThat(helpers.taken.getFirst()).contains("--importing=true", "--bump-revision=0");
    assertThat(helpers.switches).isEmpty();

    for (Switch.Step end : List.of(Switch.Step.FAILED, Switch.Step.SUCCEEDED)) {
      world.cluster.tasks.ask(end.name(), StoreTaskSpec.finishImport("config", null));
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
