package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.MemberId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A backup tool has restored a cluster's PVCs from snapshots of different moments.
class RestoredVolumesTest {
  private static VolumeScenario lost(int members) {
    ModelCluster cluster = ModelCluster.applied(members);
    ModelWorld world = new ModelWorld(cluster);
    assertThat(world.settle()).isTrue();
    world.pass();
    cluster.adoptExisting = true;
    cluster.startMillis = 2000;
    return new VolumeScenario(cluster);
  }

  private static void restore(ModelCluster cluster, List<String> pods, String newest) {
    pods.forEach(cluster.disks::restore);
    cluster.members.forEach(member -> member.missingEntries = member.pod.equals(newest) ? 0 : 5);
  }

  private static void requireRecoveryFrom(VolumeScenario scenario, String survivor) {
    ModelCluster cluster = scenario.cluster;
    MemberId before = cluster.clusterId;
    scenario.runUntil(() -> !cluster.clusterId.equals(before));

    assertThat(cluster.status.knownRecoveries())
        .extracting(RecoveryStatus::survivor)
        .containsExactly(survivor);
  }

  private static void requireWhole(VolumeScenario scenario, int members) {
    scenario.runUntil(() -> scenario.condition("Ready").status().equals("True"));

    assertThat(scenario.cluster.voters()).hasSize(members);
    assertThat(scenario.cluster.status.knownRecoveries()).hasSize(1);
    assertThat(scenario.condition("DataLossPossible").reason()).isEqualTo("Restored");
  }

  @ParameterizedTest
  @CsvSource({
    "1, config-0, false",
    "3, config-0, false",
    "3, config-2, false",
    "5, config-3, false",
    "3, config-1, true"
  })
  void theNewestLogSurvives(int members, String newest, boolean withPods) {
    VolumeScenario scenario = lost(members);
    ModelCluster cluster = scenario.cluster;
    if (withPods) {
      cluster.deleteAloneAndApplyAgain();
    } else {
      cluster.deleteAndApplyAgain();
    }
    restore(cluster, cluster.names.pods(members), newest);

    requireRecoveryFrom(scenario, newest);
    requireWhole(scenario, members);
  }

  @Test
  void aQuorumOfTheVolumesIsEnough() {
    VolumeScenario scenario = lost(3);
    ModelCluster cluster = scenario.cluster;
    cluster.deleteAndApplyAgain();
    cluster.disks.deleteByHand("config-1");
    scenario.world.breathe();
    restore(cluster, List.of("config-0", "config-2"), "config-2");

    requireRecoveryFrom(scenario, "config-2");
    requireWhole(scenario, 3);
  }

  @Test
  void theVolumeOfASilentMemberIsKept() {
    VolumeScenario scenario = lost(3);
    ModelCluster cluster = scenario.cluster;
    cluster.deleteAndApplyAgain();
    restore(cluster, cluster.names.pods(3), "config-2");
    cluster.unschedulable.add("config-2");
    String silent = scenario.volume("config-2").uid();

    requireRecoveryFrom(scenario, "config-0");
    scenario.run(300);

    assertThat(scenario.volume("config-2").uid()).isEqualTo(silent);
    assertThat(scenario.condition("Stalled").reason()).isEqualTo("VolumeKept");
  }

  @ParameterizedTest
  @CsvSource({"0", "1"})
  void originalVolumesNeedNoRecovery(int restored) {
    VolumeScenario scenario = lost(3);
    ModelCluster cluster = scenario.cluster;
    MemberId before = cluster.clusterId;
    cluster.deleteAndApplyAgain();
    restore(cluster, cluster.names.pods(restored), "config-2");

    assertThat(scenario.world.settle()).isTrue();
    assertThat(cluster.clusterId).isEqualTo(before);
  }
}
