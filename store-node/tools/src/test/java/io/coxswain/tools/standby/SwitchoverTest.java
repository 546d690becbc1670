package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coxswain.server.sim.Seeds;
import org.junit.jupiter.api.Test;

class SwitchoverTest {
  @Test
  void switchoversUnderFaultsLoseNothingAndLeaveOnePrimary() {
    SwitchoverWorld world = new SwitchoverWorld();
    long[] seeds = Seeds.asked(4).toArray();

    for (long seed : seeds) {
      assertThatCode(() -> world.accept(seed)).as("seed %d", seed).doesNotThrowAnyException();
    }

    assertThat(world.switchovers).isGreaterThanOrEqualTo(2 * seeds.length);
    assertThat(world.interrupted).isGreaterThanOrEqualTo(seeds.length / 3);
  }
}
