package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.Mark;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The long form of [MemberSimulationTest]: with `-Dcoxswain.exhaustive`, enough runs to reach the rare paths.
class MemberSimulationIT {
  private static final int RUNS = Seeds.EXHAUSTIVE ? 200 : 11;

  /// The first tier has run the seeds below this one.
  private static final int FIRST = Seeds.EXHAUSTIVE ? 0 : MemberSimulationTest.RUNS;

  private static final Set<Mark> REQUIRED =
      Seeds.EXHAUSTIVE
          ? EnumSet.allOf(Mark.class)
          : EnumSet.of(Mark.TORN_TAIL_CUT, MemberSimulationTest.COMMON.toArray(Mark[]::new));

  @Test
  void clustersKeepTheirPromisesOnTheRarePaths() throws InterruptedException {
    try (Worlds worlds = new Worlds(2)) {
      worlds.run(Seeds.range(FIRST, RUNS - FIRST), Duration.ofHours(1));
      worlds.runUntilCovered(20L * RUNS);
      // Only a cluster that began with one member can reach these two.
      worlds.runUntilReached(
          Stream.of(Mark.FOUNDER_CALLED, Mark.FOUNDED_AGAIN).filter(REQUIRED::contains).toList(),
          Seeds.range(RUNS, 10L * RUNS).filter(seed -> Simulation.size(seed) == 1));
      worlds.runUntilReached(REQUIRED, Seeds.range(RUNS, 3L * RUNS));
      System.out.println(worlds.report());
      worlds.requireNoneFailed();
      assertThat(worlds.count()).isGreaterThanOrEqualTo(RUNS - FIRST);
      assertThat(worlds.reached()).containsAll(REQUIRED);
      assertThat(worlds.coverage().missingPairs()).as("pairs that no run reached").isEmpty();
      assertThat(worlds.coverage().missingRequestParts())
          .as("parts of the API that no run checked")
          .isEmpty();
    }
  }
}
