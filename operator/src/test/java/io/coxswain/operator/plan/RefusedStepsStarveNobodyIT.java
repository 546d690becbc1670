package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.TimingSpec;
import io.coxswain.crd.v1alpha1.TimingSpecBuilder;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.VolumeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every wish that the user can have at once, while one kind of step fails for ever: whatever does not
/// need that step is done.
class RefusedStepsStarveNobodyIT {
  private static final int PASSES = 300;
  private static final long TWO_GIBIBYTES = 2L << 30;

  @Test
  void aTimingThatTheStoreRefusesStopsNeitherScalingNorGrowth() {
    ModelCluster cluster = wishing(3, 5, step -> step instanceof Step.SetTiming);
    assertThat(cluster.voters()).hasSize(5);
    assertThat(grown(cluster)).isEqualTo(5);
  }

  @Test
  void aVolumeThatCannotGrowStopsNeitherTheOthersNorScalingNorTiming() {
    ModelCluster cluster =
        wishing(
            3,
            5,
            step ->
                step instanceof Step.GrowVolume(VolumeView volume, String _)
                    && volume.pod().equals("config-0"));
    assertThat(cluster.voters()).hasSize(5);
    assertThat(grown(cluster)).isEqualTo(4);
    assertThat(cluster.heartbeatMillis).isEqualTo(50);
  }

  @ParameterizedTest
  @ValueSource(classes = {Step.AddLearner.class, Step.Promote.class, Step.ResizeStatefulSet.class})
  void aMemberThatCannotBeAddedStopsNeitherTimingNorGrowth(Class<?> refused) {
    ModelCluster cluster = wishing(3, 5, refused::isInstance);
    assertThat(cluster.voters()).hasSize(3);
    assertThat(grown(cluster)).isGreaterThanOrEqualTo(3);
    assertThat(cluster.heartbeatMillis).isEqualTo(50);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Step.RemoveMember.class,
        Step.MoveLeader.class,
        Step.ResizeStatefulSet.class,
        Step.DeleteVolume.class
      })
  void aMemberThatCannotBeRemovedStopsNeitherTimingNorGrowth(Class<?> refused) {
    ModelCluster cluster = wishing(5, 3, refused::isInstance);
    assertThat(grown(cluster)).isGreaterThanOrEqualTo(3);
    assertThat(cluster.heartbeatMillis).isEqualTo(50);
  }

  /// An admission webhook that can't be reached, a missing right, a quota.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "PodDisruptionBudget",
        "Service",
        "ServiceAccount",
        "ConfigMap",
        "PersistentVolumeClaim"
      })
  void anObjectThatIsRefusedStopsNeitherTheReturnOfAPodNorTimingNorGrowth(String kind) {
    ModelCluster cluster = ModelCluster.atRest(5);
    cluster.refusedKinds.add(kind);
    // All of them would have to be written anew.
    cluster.objects.clear();
    cluster.setReplicas = Optional.of(4);
    cluster.replicas = 7;
    cluster.storage = "2Gi";
    cluster.timing = fixed();
    ModelWorld world = new ModelWorld(cluster);
    world.run(PASSES);
    assertThat(cluster.healthyVoters()).isGreaterThanOrEqualTo(5);
    assertThat(grown(cluster)).isGreaterThanOrEqualTo(5);
    assertThat(cluster.heartbeatMillis).isEqualTo(50);
    assertThat(world.acts.crimes()).isEmpty();
    assertThat(world.pass().text()).contains(kind, "refused by a webhook");
    cluster.refusedKinds.clear();
    assertThat(world.settle()).isTrue();
    assertThat(cluster.voters()).hasSize(7);
  }

  @Test
  void aClusterIsBornWithoutADisruptionBudget() {
    ModelCluster cluster = ModelCluster.applied(3);
    cluster.refusedKinds.add("PodDisruptionBudget");
    ModelWorld world = new ModelWorld(cluster);
    world.run(PASSES);
    assertThat(cluster.healthyVoters()).isEqualTo(3);
    assertThat(world.pass().conditionReason()).isEqualTo(Reason.OBJECTS_REFUSED);
  }

  @Test
  void aRefusedStepIsTriedAgainAfterGrowingPausesAndAtOnceAfterAnEdit() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    List<Long> tries = new ArrayList<>();
    cluster.refuses = _ -> tries.add(cluster.upMillis);
    cluster.timing = fixed();
    for (int i = 0; i < PASSES; i++) {
      world.breathe();
      assertThat(world.pass().conditionReason()).isNotEqualTo(Reason.RECONCILED);
    }
    assertThat(tries.size()).isBetween(6, 12);
    assertThat(tries.get(3) - tries.get(2)).isGreaterThan(tries.get(1) - tries.get(0));
    int before = tries.size();
    cluster.generation++;
    world.pass();
    assertThat(tries).hasSize(before + 1);
  }

  private static ModelCluster wishing(int from, int to, Predicate<Step> refused) {
    ModelCluster cluster = ModelCluster.atRest(from);
    ModelWorld world = new ModelWorld(cluster);
    cluster.leader = cluster.member(cluster.names.pod(from - 1)).map(member -> member.id);
    cluster.refuses = refused;
    cluster.replicas = to;
    cluster.storage = "2Gi";
    cluster.timing = fixed();
    world.run(PASSES);
    assertThat(world.acts.crimes()).isEmpty();
    assertThat(cluster.setReplicas).isNotEqualTo(Optional.empty());
    return cluster;
  }

  private static TimingSpec fixed() {
    return TimingSpecBuilder.builder()
        .mode(TimingSpec.Mode.FIXED)
        .heartbeatMillis(50)
        .electionMillis(500)
        .build();
  }

  private static long grown(ModelCluster cluster) {
    return cluster.volumes.values().stream()
        .filter(volume -> volume.requestedBytes() == TWO_GIBIBYTES)
        .count();
  }
}
