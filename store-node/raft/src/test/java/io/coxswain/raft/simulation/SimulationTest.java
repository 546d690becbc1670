package io.coxswain.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Worlds of three and five members in which anything may fail: safety is checked after every step, and
/// once everything is healed the cluster must make progress again.
///
/// `-Dcoxswain.seed=S` runs one world, `-Dcoxswain.seeds=N` so many from `-Dcoxswain.from=F` (1) on; else it runs some that are the same
/// every time, and those that found something once.
class SimulationTest {
  private static final int SEEDS = 800;
  private static final int SEEDS_PLENTY = 500;

  /// 1795287146: a pre-vote that a candidate had granted left when it led (the check was wrong).
  /// 1795295113: a member granted a late pre-vote for a term that another one led already.
  /// 1795299476: a paused voter takes its old heartbeats one by one, after the leader has gone on without it
  /// (the check was wrong).
  /// 1795299694: a leader slows down just after a voter's silence has outlasted its window (the check was wrong).
  /// 1795313210: a candidate grants a pre-vote, leads, and is asked again before the grant has left (the check was
  /// wrong).
  /// 1795299727: a heartbeat leaves together with the removal that takes its quorum (the check was wrong).
  /// 1798748066: the leader of two voters removes itself, and then refuses the other its vote because its own log is longer.
  private static final long[] SEEDS_SAVED = {
    1795287146, 1795295113, 1795299476, 1795299694, 1795299727, 1795313210, 1798748066
  };

  @Test
  void survivesAnythingAndThenMakesProgress() {
    long[] seeds = seeds();
    Tally met = new Tally();
    for (long seed : seeds) {
      met.addAll(HostileWorld.run(seed));
    }
    System.out.println("simulated " + seeds.length + " worlds: " + met.counts());
    if (seeds.length >= SEEDS_PLENTY) {
      assertThat(met.counts()).as("what the worlds went through").allSatisfy(Tally::isPlenty);
    }
  }

  private static long[] seeds() {
    String one = System.getProperty("coxswain.seed", "");
    if (!one.isBlank()) {
      return new long[] {Long.parseLong(one)};
    }
    long from = Long.getLong("coxswain.from", 1);
    long count = Long.getLong("coxswain.seeds", 0);
    return count > 0
        ? LongStream.range(from, from + count).toArray()
        : LongStream.concat(LongStream.rangeClosed(1, SEEDS), LongStream.of(SEEDS_SAVED)).toArray();
  }
}
