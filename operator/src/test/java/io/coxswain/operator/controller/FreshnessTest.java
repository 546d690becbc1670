package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FreshnessTest {
  private static final Decision REST = new Decision.Converged("nothing to change");
  private static final Decision WAIT =
      new Decision.Wait(Reason.WAITING_FOR_STORE, "no leader", Duration.ofSeconds(1));

  private final ModelCluster cluster = ModelCluster.atRest(3);

  @BeforeEach
  void settle() {
    cluster.nodes.put("n1", "a", false, false);
    new ModelWorld(cluster).pass();
  }

  private Duration after(Decision decision) {
    return Freshness.cacheTtl(ModelViews.of(cluster), decision, cluster.status);
  }

  @Test
  void aClusterAtRestIsReadNowAndThen() {
    assertThat(after(REST)).isEqualTo(Duration.ofMinutes(20));
  }

  @Test
  void oneThatWaitsForItsMembersIsReadEveryTenSeconds() {
    cluster.leader = Optional.empty();
    assertThat(after(WAIT)).isEqualTo(Duration.ofSeconds(10));
  }

  @Test
  void whatNoWatchTellsOfIsLookedForAtEveryPass() {
    cluster.podBlockers.put("config-1", "no node takes it");
    assertThat(after(WAIT)).isZero();
    cluster.podBlockers.clear();
    cluster.setReplicas = Optional.of(4);
    assertThat(after(WAIT)).as("a pod is missing").isZero();
    cluster.setReplicas = Optional.of(3);
    assertThat(after(WAIT)).isPositive();
    cluster.volumes.put("data-config-1", cluster.disks.volume("config-1", ModelCluster.UID, 0));
    assertThat(after(WAIT)).as("a volume is not bound").isZero();
  }
}
