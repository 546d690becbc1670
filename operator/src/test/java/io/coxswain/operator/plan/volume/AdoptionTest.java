package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelMember;
import io.coxswain.operator.model.ModelPod;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A StoreCluster was deleted, and its file is applied again.
class AdoptionTest {
  private static List<MemberId> ids(ModelCluster cluster) {
    return cluster.members.stream().map(member -> member.id).toList();
  }

  private static List<String> volumes(ModelCluster cluster) {
    return cluster.volumes.values().stream().map(VolumeView::uid).toList();
  }

  @Test
  void whatItLeftIsTakenOverWhenTheUserSaysSo() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    List<MemberId> members = ids(cluster);
    List<String> volumes = volumes(cluster);
    cluster.deleteAndApplyAgain();

    Decision asks = world.pass();
    assertThat(asks.conditionReason()).isEqualTo(Reason.FOREIGN_VOLUME);
    assertThat(asks.text())
        .contains(
            "data-config-0 data-config-1 data-config-2",
            "kubectl -n demo patch stc config --type=merge"
                + " --patch='{\"spec\":{\"storage\":{\"adoptExisting\":true}}}'");
    assertThat(cluster.pods).isEmpty();

    cluster.adoptExisting = true;
    assertThat(world.settle()).isTrue();
    assertThat(ids(cluster)).isEqualTo(members);
    assertThat(volumes(cluster)).isEqualTo(volumes);
    assertThat(cluster.membersConfig).containsEntry("initial-cluster-state", "existing");
    assertThat(world.acts.crimes()).isEmpty();
  }

  /// `--cascade=orphan`.
  @Test
  void membersThatRunAreTakenOverWithoutARestart() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.replicas = 5;
    assertThat(world.settle()).isTrue();
    List<MemberId> members = ids(cluster);
    List<String> volumes = volumes(cluster);
    Map<String, ModelPod> pods = Map.copyOf(cluster.pods);
    cluster.deleteAloneAndApplyAgain();

    Decision asks = world.pass();
    assertThat(asks.conditionReason()).isEqualTo(Reason.FOREIGN_VOLUME);
    assertThat(asks.text()).contains("including running members", "adoptExisting");

    cluster.adoptExisting = true;
    assertThat(world.settle()).isTrue();
    assertThat(ids(cluster)).isEqualTo(members);
    assertThat(volumes(cluster)).isEqualTo(volumes);
    assertThat(cluster.pods).isEqualTo(pods);
    assertThat(cluster.objects.values()).noneMatch(ObjectView::orphan);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void allMembersStartEvenIfTheFileNamesFewer() {
    ModelCluster cluster = ModelCluster.atRest(5);
    ModelWorld world = new ModelWorld(cluster);
    List<MemberId> members = ids(cluster);
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    cluster.replicas = 3;
    assertThat(world.settle()).isTrue();
    assertThat(ids(cluster)).hasSize(3).isSubsetOf(members);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void aVolumeThatIsLostMeanwhileCostsOneMemberOnly() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    ModelMember lost = cluster.require("config-1");
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    cluster.volumes.remove("data-config-1");
    world.pass();
    world.pass();
    world.pass();
    world.pass();
    assertThat(cluster.setReplicas).hasValue(3);
    world.breathe();
    cluster.lost.damage(lost.pod); // so a member without its data says
    assertThat(world.settle()).isTrue();
    assertThat(cluster.members).hasSize(3).doesNotContain(lost);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void dataOfTwoClustersAreNotMixed() {
    ModelCluster cluster = ModelCluster.atRest(3);
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    cluster.disks.markOfAnother("config-2", new MemberId(0xc1));
    Decision blocked = new ModelWorld(cluster).pass();
    assertThat(blocked.conditionReason()).isEqualTo(Reason.FOREIGN_VOLUME);
    assertThat(blocked.text()).contains("data-config-2 of cluster c1");
  }

  @Test
  void claimsThatNeverGotAVolumeAreNobodysData() {
    ModelCluster cluster = ModelCluster.applied(3);
    cluster.volumes.put(
        "data-config-0", cluster.disks.volume("config-0", "uid-of-an-earlier-one", 0));
    ModelWorld world = new ModelWorld(cluster);
    assertThat(world.settle()).isTrue();
    assertThat(cluster.members).hasSize(3);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1L << 30})
  void anotherProgramsPvcIsNeitherAdoptedNorSuggestedForDeletion(long bytes) {
    ModelCluster cluster = ModelCluster.applied(3);
    cluster.adoptExisting = true;
    cluster.volumes.put("data-config-0", cluster.disks.volume("config-0", null, bytes));
    Decision blocked = new ModelWorld(cluster).pass();
    assertThat(blocked.conditionReason()).isEqualTo(Reason.NAME_TAKEN);
    assertThat(blocked.text()).contains("data-config-0").doesNotContain("delete", "adoptExisting");
  }

  @Test
  void anotherProgramsPvcStopsOnlyTheMemberThatNeedsItsName() {
    ModelCluster cluster = ModelCluster.applied(3);
    ModelWorld world = new ModelWorld(cluster);
    VolumeView foreign = cluster.disks.volume("config-3", null, 1L << 30);
    cluster.volumes.put(foreign.name(), foreign);
    assertThat(world.settle()).isTrue();
    cluster.advance(10_000);
    cluster.replicas = 5;
    Decision blocked = world.pass();
    assertThat(blocked.conditionReason()).isEqualTo(Reason.NAME_TAKEN);
    assertThat(blocked.text()).doesNotContain("delete");
    assertThat(cluster.members).hasSize(3);
    assertThat(cluster.volumes).containsValue(foreign);
  }

  @Test
  void theVolumesOfAClusterWithoutTlsAreMovedToTls() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    world.pass();
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    cluster.tls = TlsSpec.STANDARD;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.members).allMatch(member -> member.tls);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void theStatefulSetIsNotDeletedWhileAnUnlabelledPvcWouldBlockTheNextOne() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.unlabel("config-1");
    scenario.cluster.storageClass = "fast";

    assertThat(scenario.run(20).getLast().text())
        .contains("kubectl -n demo label pvc data-config-1 coxswain.dev/cluster=config");
    assertThat(scenario.cluster.setReplicas).isPresent();
  }
}
