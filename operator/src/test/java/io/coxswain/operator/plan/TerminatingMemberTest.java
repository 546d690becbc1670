package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// A deleted pod answers for the length of its `preStop` pause.
class TerminatingMemberTest {
  @Test
  void noVoterIsRemovedOnTheStrengthOfOneThatIsAboutToStop() {
    ModelCluster cluster = ModelCluster.atRest(3);
    cluster.stuck.add(Objects.requireNonNull(cluster.pods.get("config-1")).uid());
    cluster.replicas = 1;
    Decision decision =
        new Planner(ModelWorld.SETTINGS)
            .decide(ModelViews.of(cluster), new RefusedObjects(Map.of()));
    assertThat(decision).isNotInstanceOf(Decision.Act.class);
    assertThat(decision.toString()).contains("config-1");
  }
}
