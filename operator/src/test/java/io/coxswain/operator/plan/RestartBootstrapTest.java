package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A spec that was wrong and is corrected.
class RestartBootstrapTest {
  @Test
  void anEditTakesEffectWhileTheFirstMembersHaveNotJoined() {
    ModelCluster cluster = ModelCluster.applied(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.unschedulable.addAll(cluster.names.pods(3));
    assertThat(acts(world)).containsExactly("LatchBirth", "CreateStatefulSet");
    cluster.volumes.put("data-config-0", cluster.disks.volume("config-0", ModelCluster.UID, 0));

    cluster.storage = "2Gi";
    assertThat(acts(world))
        .as("what has never got a volume goes, what may have data stays")
        .containsExactly("DeleteStatefulSet", "DeleteVolume", "CreateStatefulSet");

    cluster.unschedulable.clear();
    assertThat(world.settle()).isTrue();
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void membersThatRanAlreadyAreStartedAnewOnce() {
    ModelCluster cluster = ModelCluster.applied(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.unschedulable.add("config-2");
    assertThat(acts(world)).containsExactly("LatchBirth", "CreateStatefulSet");

    cluster.storage = "2Gi";
    assertThat(acts(world)).containsOnlyOnce("DeleteStatefulSet", "CreateStatefulSet");
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void anEditAfterwardsRestartsNobody() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.storage = "2Gi";
    assertThat(acts(world)).contains("GrowVolume").doesNotContain("DeleteStatefulSet");
  }

  @Test
  void aNumberOfMembersThatMustWaitIsNotPassedOverInSilence() {
    ModelCluster cluster = ModelCluster.applied(9);
    ModelWorld world = new ModelWorld(cluster);
    cluster.unschedulable.addAll(cluster.names.pods(9));
    assertThat(acts(world)).hasSize(2);
    cluster.replicas = 3;
    Decision decision = world.decide();
    assertThat(decision.conditionReason()).isEqualTo(Reason.BOOTSTRAPPING);
    assertThat(decision.text())
        .contains("replicas: 3 takes effect after that", "recreate it with replicas: 3");
  }

  /// The steps of the next passes.
  private static List<String> acts(ModelWorld world) {
    return world.reconcile(20).stream().map(act -> act.step().label()).toList();
  }
}
