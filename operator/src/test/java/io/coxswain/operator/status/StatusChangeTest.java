package io.coxswain.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusChangeTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  @Test
  void nothingHappened() {
    assertThat(next()).isEqualTo(StatusChange.NONE);
  }

  @Test
  void numbersAloneCanWait() {
    cluster.tuning.roundTripMillis = 0.9;
    assertThat(next()).isEqualTo(StatusChange.NUMBERS);
  }

  @Test
  void theFirstRoundTripsMatterOnceThereAreEnough() {
    cluster.tuning.roundTrips = 99;
    cluster.leader = Optional.of(cluster.require("config-2").id);
    world.pass();
    assertThat(Objects.requireNonNull(cluster.status.timing()).rtt()).as("99 round trips").isNull();
    cluster.tuning.roundTrips = 100;
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
  }

  @Test
  void theEndOfMissingMeasurementsIsWrittenAtOnce() {
    cluster.tuning.measured = false;
    assertThat(next()).isEqualTo(StatusChange.JUDGEMENT);
    cluster.tuning.measured = true;
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
  }

  @Test
  void aFindingMattersWhenItIsHarmful() {
    cluster.tuning.find("NetworkSlow", false);
    assertThat(next()).isEqualTo(StatusChange.JUDGEMENT);
    cluster.tuning.find("SlowDisk", true);
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
  }

  @Test
  void anotherCulpritOfTheSameCauseMatters() {
    cluster.tuning.find("SlowDisk", "config-2", true);
    world.pass();
    cluster.tuning.clear("config-2");
    cluster.tuning.find("SlowDisk", "config-1", true);
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
  }

  @Test
  void aStoreThatFillsUpIsNewsOnce() {
    cluster.usedBytes = 350 << 20;
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
    cluster.usedBytes = 360 << 20;
    assertThat(next()).isEqualTo(StatusChange.NUMBERS);
  }

  @Test
  void aNewLeaderMatters() {
    cluster.leader = Optional.of(cluster.require("config-2").id);
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
  }

  @Test
  void aLostMemberMatters() {
    cluster.require("config-2").up = false;
    assertThat(next()).isEqualTo(StatusChange.MEANINGFUL);
  }

  private StatusChange next() {
    StoreClusterStatus before = cluster.status;
    cluster.status =
        StatusAssembler.assemble(ModelViews.of(cluster), world.decide(), new Outcome.Idle());
    return StatusChange.between(before, cluster.status);
  }
}
