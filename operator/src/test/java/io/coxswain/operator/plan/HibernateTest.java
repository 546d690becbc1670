package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.MemberId;
import java.util.List;
import org.junit.jupiter.api.Test;

class HibernateTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  private List<MemberId> ids() {
    return cluster.members.stream().map(member -> member.id).toList();
  }

  @Test
  void allMembersStopAndWakeAsTheyWere() {
    List<MemberId> before = ids();
    cluster.replicas = 0;
    world.run(10);
    Decision asleep = world.decide();
    assertThat(asleep.conditionReason()).isEqualTo(Reason.HIBERNATING);
    assertThat(asleep.text()).contains("to resume, run kubectl scale stc config --replicas=3");
    assertThat(cluster.pods).isEmpty();
    assertThat(cluster.volumes).hasSize(3);
    assertThat(cluster.status.conditions())
        .filteredOn(condition -> condition.type().equals("Available"))
        .singleElement()
        .satisfies(available -> assertThat(available.reason()).isEqualTo("Hibernating"));

    cluster.replicas = 5;
    assertThat(world.settle()).isTrue();
    assertThat(ids()).hasSize(5).containsAll(before);
    assertThat(world.acts.crimes()).isEmpty();
  }

  @Test
  void aClusterThatIsCreatedAsleepIsBornWhenItWakes() {
    ModelCluster unborn = ModelCluster.applied(0);
    ModelWorld other = new ModelWorld(unborn);
    other.breathe();
    assertThat(other.pass().text()).contains("has not been bootstrapped");
    assertThat(unborn.setReplicas).isEmpty();
    unborn.replicas = 3;
    assertThat(other.settle()).isTrue();
    assertThat(unborn.members).hasSize(3);
  }
}
