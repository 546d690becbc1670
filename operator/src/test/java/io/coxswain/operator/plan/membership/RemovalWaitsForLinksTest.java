package io.coxswain.operator.plan.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A healthy member is removed only while the voters that stay reach each other.
class RemovalWaitsForLinksTest {
  private final ModelCluster cluster = ModelCluster.atRest(5);
  private final ModelWorld world = new ModelWorld(cluster);

  @BeforeEach
  void breakALinkBetweenFollowers() {
    cluster.require("config-1").cannotDial.add("config-2");
  }

  @AfterEach
  void noInvariantIsBroken() {
    assertThat(world.acts.crimes()).isEmpty();
  }

  private List<String> removed() {
    List<String> pods = new ArrayList<>();
    for (Decision.Act act : world.reconcile(200)) {
      if (act.step() instanceof Step.RemoveMember step) {
        pods.add(step.pod());
      }
    }
    return pods;
  }

  private void requireItWaitsToRemove(String pod) {
    assertThat(removed()).isEmpty();
    assertThat(
            world.decide().toString()
                + cluster.tasks.all.stream().map(task -> task.status()).toList())
        .contains(pod + " is removed when config-1 can connect to config-2");
    cluster.require("config-1").cannotDial.clear();
    assertThat(removed()).startsWith(pod);
  }

  private void replace(String pod) {
    cluster.tasks.ask("replace", StoreTaskSpec.replaceMember("config", pod));
  }

  @Test
  void scalingIn() {
    cluster.replicas = 3;
    requireItWaitsToRemove("config-4");
  }

  @Test
  void aVolumeMigration() {
    cluster.storageClass = "fast";
    requireItWaitsToRemove("config-4");
  }

  @Test
  void aRequestedReplacement() {
    replace("config-3");
    requireItWaitsToRemove("config-3");
  }

  @Test
  void anEndOfTheBrokenLinkCanBeReplaced() {
    replace("config-2");
    assertThat(removed()).containsExactly("config-2");
  }

  @Test
  void aDeadMemberIsRemovedAtOnce() {
    cluster.crashing.add("config-4");
    cluster.require("config-4").up = false;
    cluster.podReady.put("config-4", false);
    cluster.replicas = 3;
    assertThat(removed()).containsExactly("config-4");
  }
}
