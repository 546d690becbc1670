package io.coxswain.operator.plan.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelMember;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.VolumeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// New members that had started and then are not heard of again, as when their node is drained: the attempt ends, its volume goes with the
/// member that the operator takes out, and the next attempt begins on a fresh one. Nobody has to help.
class FailedJoinsTest {
  private static final long LONG_AFTER_THE_DEADLINE_MILLIS = 90_000;

  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);
  private final List<Reason> reasons = new ArrayList<>();

  @Test
  void aMemberMoreThatIsLostWhileItCopies() {
    cluster.replicas = 5;
    losesItsNodeWhileItCopies("config-3");
    comesToItsEnd(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"config-0", "config-1"})
  void aMemberInTheMiddleThatIsLostWhileItCopies(String pod) {
    cluster.lost.damage(pod);
    losesItsNodeWhileItCopies(pod);
    comesToItsEnd(3);
  }

  /// The next learner of this name could not start from what the first one has written.
  @Test
  void aMemberThatHasWrittenButNeverJoined() {
    cluster.replicas = 5;
    while (cluster.setReplicas.equals(Optional.of(3))) {
      world.run(1);
    }
    cluster.voters().stream().skip(1).forEach(voter -> voter.up = false);
    world.breathe();
    assertThat(cluster.require("config-3").started).isFalse();
    cluster.deletePod("config-3");
    cluster.members.forEach(member -> member.up = true);
    isGivenUpAndTriedAgain("config-3");
    comesToItsEnd(5);
  }

  private void losesItsNodeWhileItCopies(String pod) {
    for (int i = 0; i < 200 && !copies(pod); i++) {
      pass();
    }
    assertThat(copies(pod)).isTrue();
    isGivenUpAndTriedAgain(pod);
  }

  private void isGivenUpAndTriedAgain(String pod) {
    String volume = volume(pod);
    cluster.unschedulable.add(pod);
    pass();
    cluster.advance(LONG_AFTER_THE_DEADLINE_MILLIS);
    for (int i = 0; i < 30; i++) {
      pass();
    }
    assertThat(cluster.member(pod)).as("the attempt ends").isEmpty();
    cluster.unschedulable.clear();
    cluster.advance(LONG_AFTER_THE_DEADLINE_MILLIS);
    for (int i = 0; i < 60; i++) {
      pass();
    }
    assertThat(volume(pod)).isNotEqualTo(volume);
  }

  private void comesToItsEnd(int members) {
    assertThat(world.settle()).isTrue();
    assertThat(cluster.voters()).hasSize(members);
    assertThat(reasons).doesNotContain(Reason.VOLUME_KEPT);
    assertThat(world.acts.litter()).isEmpty();
    assertThat(world.acts.crimes()).isEmpty();
  }

  private boolean copies(String pod) {
    return cluster.member(pod).filter(FailedJoinsTest::copies).isPresent();
  }

  private static boolean copies(ModelMember member) {
    return member.learner && member.started;
  }

  private String volume(String pod) {
    VolumeView volume = cluster.volumes.get(cluster.names.volume(pod));
    return Objects.requireNonNull(volume).uid();
  }

  private void pass() {
    reasons.add(world.pass().conditionReason());
    world.breathe();
  }
}
