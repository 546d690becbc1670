package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.operator.assess.volume.RecreatedVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.view.VolumeView;
import org.junit.jupiter.api.Test;

/// A PVC and its pod are deleted, and the StatefulSet creates an empty PVC of the same name.
class RecreatedVolumeTest {
  private final VolumeScenario scenario = new VolumeScenario(3);
  private final ModelCluster cluster = scenario.cluster;

  private void recreate(String pod) {
    cluster.disks.deleteByHand(pod);
    cluster.deletePod(pod);
  }

  @Test
  void aQuorumRecoveryReusesEmptyVolumesThatTheLeaderHadSeen() {
    cluster.lost.restarts = 0;
    recreate("config-1");
    scenario.run(3);
    assertThat(scenario.volume("config-1").memberId()).isEmpty();
    assertThat(RecreatedVolumes.isRecreatedAndEmpty(ModelViews.of(cluster), "config-1")).isTrue();
    recreate("config-2");
    cluster.tasks.ask("recover", StoreTaskSpec.recoverQuorum("config", null, null));

    assertThat(scenario.run(300))
        .extracting(Decision::conditionReason)
        .doesNotContain(Reason.VOLUME_KEPT);
    assertThat(cluster.status.knownRecoveries()).hasSize(1);
    assertThat(cluster.healthyVoters()).isEqualTo(3);
  }

  @Test
  void aNewPvcFromWhichTheMemberRespondsHoldsItsData() {
    VolumeView restored = cluster.disks.volume("config-1", ModelCluster.UID, 1L << 30);
    cluster.volumes.put(restored.name(), restored);
    scenario.run(1);
    assertThat(scenario.volume("config-1").memberId())
        .hasValue(cluster.require("config-1").id.toString());
    assertThat(cluster.status.members())
        .extracting(MemberStatus::volumeUid)
        .contains(restored.uid());
  }

  /// The StatefulSet keeps the pods below the survivor's ordinal, and the kubelet waits up to five minutes between their restarts.
  @Test
  void podsInACrashLoopAreRecreatedBeforeTheyJoin() {
    recreate("config-0");
    recreate("config-1");
    cluster.tasks.ask("recover", StoreTaskSpec.recoverQuorum("config", null, null));

    assertThat(scenario.run(300))
        .filteredOn(Decision.Act.class::isInstance)
        .map(act -> ((Decision.Act) act).step().key())
        .containsSubsequence(
            "BeginRecovery config-2",
            "DeletePod config-0",
            "AddLearner config-0",
            "DeletePod config-1",
            "AddLearner config-1")
        .containsOnlyOnce("DeletePod config-0", "DeletePod config-1");
    assertThat(cluster.healthyVoters()).isEqualTo(3);
  }
}
