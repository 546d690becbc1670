package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.Mark;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Whole members, each world in one thread and from a seed, in a hostile world: see [Simulation] for what is
/// checked and `testing/bin/sim` for running fresh ones by the hour.
class MemberSimulationTest {
  static final int RUNS = 7;

  /// Without a limit, every requested seed runs.
  private static final long HOURS_MAX = Long.getLong("coxswain.hours", 24 * 365);

  /// Paths that a few runs reach. [MemberSimulationIT] requires the rare ones.
  static final List<Mark> COMMON =
      List.of(
          Mark.PRE_VOTE_REFUSED,
          Mark.LOGS_DIFFER,
          Mark.ENTRY_REPLACED,
          Mark.PROPOSED_AGAIN,
          Mark.SNAPSHOT_INSTALLED,
          Mark.TORN_TAIL_CUT,
          Mark.LEASE_ENDED,
          Mark.LEVEL_RAISED_AFTER_UPGRADE,
          Mark.HISTORY_COMPACTED);

  @Test
  void clustersKeepTheirPromises() throws InterruptedException {
    try (Worlds worlds = new Worlds(Integer.getInteger("coxswain.threads", 2))) {
      worlds.run(Seeds.asked(RUNS), Duration.ofHours(HOURS_MAX));
      if (worlds.count() >= RUNS) {
        worlds.runUntilReached(COMMON, Seeds.range(RUNS, 2 * RUNS));
      }
      System.out.println(worlds.report());
      worlds.requireNoneFailed();
      assertThat(worlds.count()).isPositive();
      if (worlds.count() >= RUNS) {
        assertThat(worlds.reached()).containsAll(COMMON);
      }
    }
  }

  @Test
  void theSameSeedGivesTheSameWorld() {
    Simulation once = new Simulation(4711);
    Simulation again = new Simulation(4711);
    once.run();
    again.run();
    assertThat(again.trace()).isEqualTo(once.trace());
  }
}
