package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.crd.v1alpha1.BackupSpecBuilder;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.operator.backup.Backups;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelResizer;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.plan.volume.VolumeScenario;
import io.coxswain.operator.view.ObjectView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
            "Unreachable",
            "let the operator connect",
            cluster -> cluster.operatorCutOff = true,
            cluster -> cluster.operatorCutOff = false),
        new Case(
            "MemberElsewhere",
            "remove the member",
            ModelCluster::addElsewhere,
            cluster -> cluster.removeByHand("config-99")));
  }

  static Stream<Case> backups() {
    Consumer<ModelCluster> enable =
        cluster ->
            cluster.helpers.backup =
                BackupSpecBuilder.builder()
                    .storage(BackupStorageSpecBuilder.builder().claimName("backups").build())
                    .build();
    return Stream.of(
        new Case(
            "BackupAgentDown",
            "let the agent start",
            enable
                .andThen(agentLags(0))
                .andThen(cluster -> {
                  new ModelWorld(cluster).pass();
                  cluster.helpers.agent = null;
                }),
            agentLags(0)),
        new Case(
            "BackupBehind",
            "let the uploads catch up",
            enable.andThen(agentLags(600)),
            agentLags(0)));
  }

  private static Consumer<ModelCluster> agentLags(long seconds) {
    return cluster -> {
      AgentReport.Builder report = AgentReport.newBuilder();
      report.getNowBuilder().setSeconds(1000 + seconds);
      report.getRestorableUntilBuilder().setSeconds(1000);
      cluster.helpers.agent = report.build();
      cluster.helpers.agentRevision = Backups.configFingerprint(ModelViews.of(cluster));
    };
  }

  static Stream<Case> newClusters() {
    Consumer<ModelCluster> noClass = cluster -> cluster.storageClass = ModelCluster.NO_SUCH_CLASS;
    ObjectView service =
        new ObjectView(
            "Service",
            "config-client",
            "u",
            "1",
            Optional.empty(),
            false,
            Optional.empty(),
            List.of());
    return Stream.of(
        new Case(
            "VolumesPending", "correct the class", noClass, cluster -> cluster.storageClass = null),
        new Case(
            "VolumesPending", "create the class", noClass, cluster -> cluster.disks.provision()),
        new Case(
            "NameTaken",
            "delete the object",
            cluster -> cluster.strangers.add(service),
            cluster -> cluster.strangers.clear()));
  }

  @ParameterizedTest
  @MethodSource({"volumeSizes", "deletedPvcs", "members", "backups"})
  void theRemedyMakesTheClusterReady(Case one) {
    follow(one, new VolumeScenario(3));
  }

  @ParameterizedTest
  @MethodSource("newClusters")
  void theRemedyLetsTheClusterBootstrap(Case one) {
    follow(one, new VolumeScenario(ModelCluster.applied(3)));
  }

  /// A node's name begins with its zone. The model's scheduler takes the emptiest node, and then the first by name.
  @ParameterizedTest
  @CsvSource({
    "NodeHoldsQuorum, c1, false",
    "NodeHoldsQuorum, c1, true",
    "ZoneHoldsQuorum, c1 c2 c3, false",
    "ZoneHoldsQuorum, c1 c2 c3, true"
  })
  void membersMoveToNewNodes(String reason, String nodes, boolean pinned) {
    // Volumes that were created before the model had nodes can be attached anywhere.
    ModelCluster cluster = pinned ? ModelCluster.applied(3) : ModelCluster.atRest(3);
    VolumeScenario scenario = new VolumeScenario(cluster);
    cluster.nodes.disksOfZones = reason.equals("ZoneHoldsQuorum");
    addNodes(cluster, nodes);
    scenario.stepsUntilRest();
    addNodes(cluster, "a1 b1");

    for (String pod : List.of("config-0", "config-1")) {
      assertThat(scenario.condition("TopologyHealthy").reason()).isEqualTo(reason);
      assertThat(scenario.condition("TopologyHealthy").message()).contains(pod);
      cluster.deletePod(pod);
      scenario.run(20);
      if (pinned) {
        assertThat(cluster.nodes.of(pod).orElseThrow()).startsWith("c");
        cluster.tasks.ask("replace-" + pod, StoreTaskSpec.replaceMember("config", pod));
        scenario.runUntil(() -> cluster.tasks.open().isEmpty());
        scenario.stepsUntilRest();
      }
    }

    assertThat(scenario.condition("TopologyHealthy").status()).isEqualTo("True");
    assertThat(cluster.healthyVoters()).isEqualTo(3);
  }

  private static void addNodes(ModelCluster cluster, String names) {
    for (String name : names.split(" ", -1)) {
      cluster.nodes.put(name, name.substring(0, 1), false, false);
    }
  }

  private static void follow(Case one, VolumeScenario scenario) {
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
