package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.BackupSpecBuilder;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.backup.Backups;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelStorage;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.VolumeOrigin;
import io.coxswain.operator.view.VolumeView;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The volumes of a StoreCluster in another namespace were copied, and are adopted.
class CopiedVolumesTest {

  private static ModelCluster copyOf(int members, boolean tls, boolean annotated) {
    ModelCluster cluster = ModelCluster.applied(members);
    cluster.tls = tls ? TlsSpec.STANDARD : null;
    ModelWorld world = new ModelWorld(cluster);
    assertThat(world.settle()).isTrue();
    world.pass();
    cluster.copies.copyVolumes();
    if (!annotated) {
      cluster.names.pods(members).forEach(cluster.disks::unmark);
    }
    cluster.adoptExisting = true;
    cluster.startMillis = 2000;
    return cluster;
  }

  @ParameterizedTest
  @CsvSource({
    "1,false,false",
    "1,true,true",
    "3,false,false",
    "3,false,true",
    "3,true,false",
    "3,true,true"
  })
  void aCopyStaysStoppedUntilItIsMadeANewCluster(int members, boolean tls, boolean annotated) {
    ModelCluster cluster = copyOf(members, tls, annotated);
    ModelWorld world = new ModelWorld(cluster);
    MemberId original = cluster.clusterId;

    world.run(120);

    assertThat(cluster.pods).isEmpty();
    assertThat(ModelViews.conditionText(cluster.status, "Stalled"))
        .startsWith("True CopiedVolume")
        .contains(
            "data-config-0", "StoreCluster config in namespace production", "adoptAsNewCluster");

    assertThat(world.settle()).isTrue();
    assertThat(cluster.clusterId).isNotEqualTo(original);
    assertThat(cluster.status.clusterId()).isEqualTo(cluster.clusterId.toString());
    assertThat(cluster.members).hasSize(members);
    assertThat(cluster.helpers.taken)
        .singleElement()
        .satisfies(flags -> assertThat(flags).startsWith("rebuild"));
    assertThat(ModelViews.conditionText(cluster.status, "Ready")).startsWith("True");
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void podsThatWereCopiedTooAreStopped() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.copies.copyNamespace();
    cluster.adoptExisting = true;
    cluster.operatorCutOff = true;

    world.run(30);
    assertThat(cluster.pods.values()).isNotEmpty().allMatch(pod -> pod.template().isIsolated());
    cluster.operatorCutOff = false;
    world.run(60);

    assertThat(cluster.pods).isEmpty();
    assertThat(world.decide().conditionReason()).isEqualTo(Reason.COPIED_VOLUME);
    assertThat(world.settle()).isTrue();
    assertThat(cluster.copies.isCopy()).isFalse();
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void membersThatStartLateAreStillIsolated() {
    ModelCluster cluster = copyOf(3, false, true);
    ModelWorld world = new ModelWorld(cluster);
    cluster.startMillis = 300_000;

    world.run(400);

    assertThat(world.decide().conditionReason()).isEqualTo(Reason.COPIED_VOLUME);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void aCopyStaysIsolatedUntilTheMembersConfigMapNamesTheNewCluster() {
    ModelCluster cluster = copyOf(3, false, true);
    ModelWorld world = new ModelWorld(cluster);
    world.run(120);
    cluster.refusedKinds.add("ConfigMap");
    cluster.copies.asNewCluster = true;
    world.run(60);

    cluster.setReplicas = Optional.of(3);
    world.run(30);

    assertThat(world.acts.crimes()).isEmpty();
    assertThat(cluster.setTemplate.isIsolated()).isTrue();
    assertThat(world.decide().conditionReason()).isEqualTo(Reason.OBJECTS_REFUSED);
    cluster.refusedKinds.clear();
    assertThat(world.settle()).isTrue();
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void aCorrectedSpecStartsAFailingRebuildAgain() {
    ModelCluster cluster = copyOf(1, false, false);
    ModelWorld world = new ModelWorld(cluster);
    cluster.copies.asNewCluster = true;
    cluster.helpers.failsWith = "rebuild";
    world.run(60);
    assertThat(world.decide().conditionReason()).isEqualTo(Reason.RESTORE_FAILING);

    cluster.copies.asNewCluster = false;
    world.run(20);
    assertThat(world.decide().conditionReason()).isEqualTo(Reason.COPIED_VOLUME);

    cluster.helpers.failsWith = "--nothing";
    assertThat(world.settle()).isTrue();
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void theRequestLeavesAClustersOwnVolumesAlone() {
    ModelCluster cluster = ModelCluster.atRest(3);
    MemberId id = cluster.clusterId;
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    cluster.copies.asNewCluster = true;

    assertThat(new ModelWorld(cluster).settle()).isTrue();

    assertThat(cluster.clusterId).isEqualTo(id);
    assertThat(cluster.pods.values()).noneMatch(pod -> pod.template().isIsolated());
    assertThat(cluster.volumes.values()).allMatch(volume -> volume.origin().isEmpty());
  }

  @Test
  void theBackupAgentOfACopyDoesNotRun() {
    ModelCluster cluster = copyOf(1, false, true);
    cluster.helpers.backup =
        BackupSpecBuilder.builder()
            .storage(BackupStorageSpecBuilder.builder().claimName("backups").build())
            .build();

    new ModelWorld(cluster).run(30);

    assertThat(Backups.suspensionReason(ModelViews.of(cluster))).isPresent();
  }

  @Test
  void anUnboundPvcWithASnapshotAsItsSourceIsNeitherAdoptedUnaskedNorDeleted() {
    ModelCluster cluster = ModelCluster.applied(1);
    ModelWorld world = new ModelWorld(cluster);
    VolumeView restored =
        cluster.disks.volume("config-0", ModelStorage.EARLIER_UID, 0).withPrefilled(true);
    cluster.volumes.put(restored.name(), restored);

    assertThat(world.pass().conditionReason()).isEqualTo(Reason.FOREIGN_VOLUME);
    cluster.adoptExisting = true;
    world.run(10);

    assertThat(cluster.disks.present(restored)).isPresent();
    assertThat(cluster.setTemplate.isIsolated()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "http://config-0.config-peers.shop.svc:2380, StoreCluster config in namespace shop",
    "https://a-1-12.a-1-peers.b.svc.cluster.local:2380, StoreCluster a-1 in namespace b",
    "https://10.0.0.1:2380, a cluster with the peer URL https://10.0.0.1:2380"
  })
  void theAnnotationNamesTheOrigin(String url, String description) {
    VolumeOrigin origin = VolumeOrigin.parse(new VolumeOrigin(url, 7, false).annotation());

    assertThat(origin.lastIndex()).isEqualTo(7);
    assertThat(origin.describe()).isEqualTo(description);
  }

  @Test
  void anAdoptedClusterKeepsItsVersionUnderANewerOperator() {
    ModelCluster cluster = ModelCluster.atRest(1);
    ModelWorld world = new ModelWorld(cluster);
    world.pass();
    String image = cluster.setImage;
    cluster.settings = ModelWorld.settings("0.6.0");
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;

    assertThat(world.settle()).isTrue();

    assertThat(cluster.setImage).isEqualTo(image);
  }
}
