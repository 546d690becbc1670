package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelResizer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Provokes a condition in the model, follows each remedy that its text or runbook names, and checks that the cluster becomes ready.
class ConditionRemediesTest {
  /// @param reason that some condition reports between the cause and the remedy
  record Case(
      String reason, String title, Consumer<ModelCluster> cause, Consumer<ModelCluster> remedy) {
    @Override
    public String toString() {
      return reason + ": " + title;
    }
  }

  static Stream<Case> volumeSizes() {
    Consumer<ModelCluster> shrink =
        cluster -> {
          cluster.usedBytes = 200 << 20;
          cluster.storage = "500Mi";
        };
    Consumer<ModelCluster> refuse =
        cluster -> {
          cluster.refuses = Step.GrowVolume.class::isInstance;
          cluster.storage = "2Gi";
        };
    Consumer<ModelCluster> hang =
        cluster -> {
          cluster.disks.resizer.mode = ModelResizer.Mode.NEVER;
          cluster.storage = "2Gi";
        };
    return Stream.of(
        new Case("VolumeTooSmall", "raise the size", shrink, cluster -> cluster.storage = "900Mi"),
        new Case("VolumeTooSmall", "delete keys", shrink, cluster -> cluster.usedBytes = 1 << 20),
        new Case("ResizeRefused", "revert the size", refuse, cluster -> cluster.storage = "1Gi"),
        new Case(
            "ResizeRefused", "allow expansion", refuse, cluster -> cluster.refuses = _ -> false),
        new Case("Resizing", "revert the size", hang, cluster -> cluster.storage = "1Gi"));
  }

  /// The table in `docs/runbooks/pvc-deleted.md`.
  static Stream<Case> deletedPvcs() {
    Consumer<ModelCluster> delete = cluster -> cluster.disks.deleteByHand("config-0");
    Consumer<ModelCluster> noRoom = delete.andThen(cluster -> cluster.crashing.add("config-3"));
    String reason = "VolumeTerminating";
    return Stream.of(
        new Case(reason, "let the extra member start", noRoom, cluster -> cluster.crashing.clear()),
        new Case(reason, "delete the pod", noRoom, cluster -> cluster.deletePod("config-0")),
        new Case(
            reason,
            "resume",
            delete.andThen(cluster -> cluster.paused = true),
            cluster -> cluster.paused = false),
        new Case(
            reason,
            "revert the replicas",
            delete.andThen(cluster -> cluster.replicas = 0),
            cluster -> cluster.replicas = 3));
  }

  static Stream<Case> members() {
    return Stream.of(
        new Case(
            "MemberElsewhere",
            "remove the member",
            ModelCluster::addElsewhere,
            cluster -> cluster.removeByHand("config-99")));
  }

  @ParameterizedTest
  @MethodSource({"volumeSizes", "deletedPvcs", "members"})
  void theRemedyMakesTheClusterReady(Case one) {
    VolumeScenario scenario = new VolumeScenario(3);
    one.cause().accept(scenario.cluster);
    scenario.run(60);
    assertThat(scenario.cluster.status.conditions())
        .extracting(Condition::reason)
        .contains(one.reason());

    one.remedy().accept(scenario.cluster);
    scenario.stepsUntilRest();
    scenario.run(5);

    assertThat(scenario.cluster.status.conditions())
        .extracting(Condition::reason)
        .doesNotContain(one.reason());
    assertThat(scenario.condition("Ready").status()).isEqualTo("True");
    assertThat(scenario.cluster.voters()).hasSize(3);
  }
}
