package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.Mark;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The long form of [MemberSimulationTest]: with `-Dcoxswain.exhaustive`, enough runs to reach the rare paths.
class MemberSimulationIT {
  private static final int RUNS = Seeds.EXHAUSTIVE ? 200 : 11;

  /// The first tier has run the seeds below this one.
  private static final int FIRST = Seeds.EXHAUSTIVE ? 0 : MemberSimulationTest.RUNS;

  private static final int NEWEST_FAILURES = 4;
  private static final Set<Mark> REQUIRED =
      Seeds.EXHAUSTIVE ? EnumSet.allOf(Mark.class) : Set.copyOf(MemberSimulationTest.COMMON);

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

  /// Seeds that have failed once; without `-Dcoxswain.exhaustive`, only the newest. Worlds change with the simulation, so each also has a
  /// test of its own where production code was wrong.
  static List<Arguments> failedOnce() {
    List<Arguments> all =
        List.of(
            arguments(
                10L,
                "entries that a failed sync had left in the cache were taken for durable at the"
                    + " next start"),
            arguments(12L, "two flushes of the simulated store at a time got in each other's way"),
            arguments(73L, "the same in the log of a member that had just joined"),
            arguments(120L, "the same at a member with a snapshot"),
            arguments(
                123L, "a revocation that its client had given up was applied after a later grant"),
            arguments(234L, "an early safety witness misjudged it"),
            arguments(1005L, "a lane that woke late spun until its sockets were read"),
            arguments(1021L, "failed beside it for a reason that was not written down"),
            arguments(1062L, "the same"),
            arguments(2017L, "links were still being cut one by one after the world had healed"),
            arguments(2022L, "the answer to a renewal came when its lease had ended as promised"),
            arguments(2052L, "a refused pre-vote tells of a newer term"),
            arguments(
                2084L,
                "the founder of a cluster of one founded it again after the loss of its disk"),
            arguments(5039L, "bits were to be changed of a log that was not there yet"),
            arguments(
                5046L,
                "a release that a snapshot had overtaken was noted in the log, which then refused"
                    + " to be opened"),
            arguments(7170L, "a simulated flush outlived the directory of its store"),
            arguments(9045L, "the same"),
            arguments(
                1795304502L, "a voter had learned of a longer election timeout by its log alone"),
            arguments(
                1795311416L,
                "a member killed when it had applied its removal was thought not to start"),
            arguments(1795312537L, "a voter that did not know of its removal was judged as one"),
            arguments(
                1795312037140L,
                "a voter knew the newer timing of a leader that it had believed gone for a"
                    + " while"),
            arguments(
                1795312037242L,
                "a voter that had been paused answered after the decision to beat more slowly"),
            arguments(
                1795315672178L,
                "two of three members differed, and the third had not started yet to say who is"
                    + " wrong"),
            arguments(
                1795317100347L,
                "a power loss left entries of a newer term without the hard state that ends"
                    + " their batch"),
            arguments(1795317100977L, "the same"),
            arguments(
                1795326201L,
                "a sector that a start had begun to write again after a failed sync was simulated"
                    + " as torn inside"),
            arguments(
                1797792933752L,
                "a voter came back when all others but one had been replaced, and could not"
                    + " answer the new leader"),
            arguments(
                1797792933775L, "bits changed behind the end of a log that had just been read"),
            arguments(1798672532L, "simulated removals left two voters and one had a corrupt WAL"),
            arguments(
                1798697389L,
                "a full disk had no room for the file that lets a restarted member clear NOSPACE"));
    return Seeds.EXHAUSTIVE ? all : all.subList(all.size() - NEWEST_FAILURES, all.size());
  }

  @ParameterizedTest
  @MethodSource("failedOnce")
  void whatHasFailedOnceHolds(long seed, String what) {
    Simulation simulation = new Simulation(seed);
    simulation.run();
    assertThat(simulation.cluster().world().steps()).as(what).isPositive();
  }
}
