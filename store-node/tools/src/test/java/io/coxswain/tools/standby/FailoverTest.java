package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coxswain.server.sim.Seeds;
import org.junit.jupiter.api.Test;

class FailoverTest {
  @Test
  void thePairKeepsItsRulesUnderAnyCommandAndFault() {
    FailoverWorld world = new FailoverWorld();
    long[] seeds = Seeds.asked(4).toArray();

    for (long seed : seeds) {
      assertThatCode(() -> world.accept(seed)).as("seed %d", seed).doesNotThrowAnyException();
    }

    assertThat(world.reached)
        .as("the states that were reached")
        .hasSizeGreaterThanOrEqualTo(Math.min(seeds.length, 9));
  }
}
