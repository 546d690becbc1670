package io.coxswain.operator.plan.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The operator and a quorum that was lost and recovered from one survivor (docs/runbooks/quorum-lost.md).
class RecoveredQuorumTest {
  /// Its old members would come back beside it, and clients would reach both clusters.
  @Test
  void aSurvivorThatStartsIsHeardBeforeTheOthersGetTheirPodsBack() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    world.run(3);
    cluster.setReplicas = Optional.of(1);
    cluster.recovery.by("config-0");
    cluster.require("config-0").up = false;
    world.run(60);
    assertThat(cluster.setReplicas).as("while it starts").isEqualTo(Optional.of(1));

    cluster.require("config-0").up = true;
    world.run(3);
    assertThat(cluster.setReplicas).as("when it answers").isEqualTo(Optional.of(1));
    assertThat(world.decide().conditionReason()).isEqualTo(Reason.CLUSTER_CHANGED);
  }

  @Test
  void aMemberThatNeverAnswersDoesNotKeepTheOthersFromTheirPods() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    world.run(3);
    cluster.setReplicas = Optional.of(1);
    cluster.require("config-0").up = false;
    world.run(130);
    assertThat(cluster.setReplicas).isEqualTo(Optional.of(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"config-0", "config-1", "config-2"})
  void itStopsEveryActUntilItsClusterIsAccepted(String survivor) {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.recovery.by(survivor);
    String before = things(cluster);
    cluster.replicas = 1;
    cluster.storage = "2Gi";
    cluster.leaderConfirmed = false;
    world.run(20);
    assertThat(things(cluster)).as("while its reads are not confirmed").isEqualTo(before);
    cluster.leaderConfirmed = true;
    world.run(20);
    assertThat(things(cluster)).isEqualTo(before);
    assertThat(cluster.status.clusterId()).isEqualTo("c0");
    assertThat(world.decide())
        .isInstanceOfSatisfying(
            Decision.Blocked.class,
            blocked -> {
              assertThat(blocked.reason()).isEqualTo(Reason.CLUSTER_CHANGED);
              assertThat(blocked.message())
                  .endsWith(
                      "kubectl -n demo annotate stc config --overwrite"
                          + " coxswain.dev/accept-cluster-id=c1");
            });

    cluster.replicas = 3;
    cluster.storage = "1Gi";
    cluster.acceptedClusterId = Optional.of("c1");
    world.run(20);
    assertThat(cluster.status.clusterId()).isEqualTo("c1");
    assertThat(cluster.volumes.values())
        .as("the old cluster's data")
        .filteredOn(volume -> volume.clusterId().equals(Optional.of("c0")))
        .hasSize(2);
    assertThat(world.decide().conditionReason()).isEqualTo(Reason.VOLUME_KEPT);
    assertThat(world.settle()).isTrue();
    assertThat(cluster.voters()).hasSize(3);
    assertThat(world.acts.crimes()).isEmpty();
  }

  private static String things(ModelCluster cluster) {
    return "%s %s %s %s"
        .formatted(cluster.volumes, cluster.setReplicas, cluster.objects, cluster.members.size());
  }
}
