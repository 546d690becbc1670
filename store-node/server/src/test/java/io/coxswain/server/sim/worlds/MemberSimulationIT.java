package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.Mark;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The long form of [MemberSimulationTest]: with `-Dcoxswain.exhaustive`, enough runs to reach the rare paths.
class MemberSimulationIT {
  private static final int RUNS = Seeds.EXHAUSTIVE ? 200 : 24;
  private static final Set<Mark> REQUIRED =
      Seeds.EXHAUSTIVE ? EnumSet.allOf(Mark.class) : Set.copyOf(MemberSimulationTest.COMMON);

  @Test
  void clustersKeepTheirPromisesOnTheRarePaths() throws InterruptedException {
    try (Worlds worlds = new Worlds(2)) {
      worlds.run(Seeds.range(0, RUNS), Duration.ofHours(1));
      // Only a cluster that began with one member can reach these two.
      worlds.runUntilReached(
          Stream.of(Mark.FOUNDER_CALLED, Mark.FOUNDED_AGAIN).filter(REQUIRED::contains).toList(),
          Seeds.range(RUNS, 10L * RUNS).filter(seed -> Simulation.size(seed) == 1));
      worlds.runUntilReached(REQUIRED, Seeds.range(RUNS, 3L * RUNS));
      System.out.println(worlds.report());
      worlds.requireNoneFailed();
      assertThat(worlds.count()).isGreaterThanOrEqualTo(RUNS);
      assertThat(worlds.reached()).containsAll(REQUIRED);
    }
  }

  /// Seeds that have failed once. Worlds change with the simulation, so each also has a test of its own where
  /// production code was wrong.
  @ParameterizedTest
  @CsvSource({
    "10, entries that a failed sync had left in the cache were taken for durable at the next start",
    "12, two flushes of the simulated store at a time got in each other's way",
    "73, the same in the log of a member that had just joined",
    "120, the same at a member with a snapshot",
    "123, a revocation that its client had given up was applied after a later grant",
    "234, an early safety witness misjudged it",
    "1005, a lane that woke late spun until its sockets were read",
    "1021, failed beside it for a reason that was not written down",
    "1062, the same",
    "2017, links were still being cut one by one after the world had healed",
    "2022, the answer to a renewal came when its lease had ended as promised",
    "2052, a refused pre-vote tells of a newer term",
    "2084, the founder of a cluster of one founded it again after the loss of its disk",
    "5039, bits were to be changed of a log that was not there yet",
    "5046, a release that a snapshot had overtaken was noted in the log, which then refused to be"
        + " opened",
    "7170, a simulated flush outlived the directory of its store",
    "9045, the same",
    "1795304502, a voter had learned of a longer election timeout by its log alone",
    "1795311416, a member killed when it had applied its removal was thought not to start",
    "1795312537, a voter that did not know of its removal was judged as one",
    "1795312037140, a voter knew the newer timing of a leader that it had believed gone for a"
        + " while",
    "1795312037242, a voter that had been paused answered after the decision to beat more slowly",
    "1795315672178, two of three members differed, and the third had not started yet to say who is"
        + " wrong",
    "1795317100347, a power loss left entries of a newer term without the hard state that ends"
        + " their batch",
    "1795317100977, the same",
    "1795326201, a sector that a start had begun to write again after a failed sync was simulated"
        + " as torn inside",
    "1797792933752, a voter came back when all others but one had been replaced, and could not"
        + " answer the new leader",
    "1797792933775, bits changed behind the end of a log that had just been read",
    "1798672532, simulated removals left two voters and one had a corrupt WAL",
    "1798697389, a full disk had no room for the file that lets a restarted member clear NOSPACE",
  })
  void whatHasFailedOnceHolds(long seed, String what) {
    Simulation simulation = new Simulation(seed);
    simulation.run();
    assertThat(simulation.cluster().world().steps()).as(what).isPositive();
  }
}
