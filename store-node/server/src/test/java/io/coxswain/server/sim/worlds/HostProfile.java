package io.coxswain.server.sim.worlds;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Delays of a real machine, as somebody has published them. Each is drawn anew, in milliseconds; 0 stands for one too short to matter.
///
/// @param sync of each sync
/// @param pause in each tenth of a second
/// @param roundTrip of each way to a peer, in each tenth of a second
record HostProfile(String name, Delay sync, Delay pause, Delay roundTrip) {
  private static final Delay NONE = _ -> 0;

  static final List<HostProfile> ALL =
      List.of(
          disk(
              "etcd #7312",
              18797500,
              18808099,
              18813756,
              18820377,
              18823831,
              18823904,
              18823920,
              18823939,
              18823948),
          disk("etcd #5870", 106857, 107048, 107071, 107075, 107077, 107078, 107079, 107080),
          disk(
              "rke #2295",
              11505489,
              11577606,
              11680821,
              11747596,
              11771849,
              11774509,
              11775099,
              11775282,
              11775397),
          network("etcd #11884", 4631, 4634, 4635, 4635, 4636),
          pauses("of jHiccup's example plot", 2770 / 8.0, random -> random.nextLong(77, 129)),
          pauses(
              "of HdrHistogram's jHiccup-2.0.7S log",
              38 / 3.0,
              random -> random.nextLong(898, 987)),
          // A Pareto tail that gives etcd 0.8 elections an hour.
          pauses(
              "(made up)",
              36,
              random -> (long) Math.min(2000, 50 / Math.pow(random.nextDouble(), 1 / 1.5))));

  interface Delay {
    long millis(SplittableRandom random);
  }

  /// @param counts of `etcd_disk_wal_fsync_duration_seconds_bucket`, from 64 ms on
  private static HostProfile disk(String source, int... counts) {
    return new HostProfile("disk of " + source, histogram(64, counts), NONE, NONE);
  }

  /// @param counts of `etcd_network_peer_round_trip_time_seconds_bucket`, from 51 ms on
  private static HostProfile network(String source, int... counts) {
    return new HostProfile("round trips of " + source, NONE, NONE, histogram(51, counts));
  }

  private static HostProfile pauses(String source, double secondsApart, Delay length) {
    return new HostProfile(
        "pauses " + source,
        NONE,
        random -> random.nextDouble(10 * secondsApart) < 1 ? length.millis(random) : 0,
        NONE);
  }

  /// Cumulative, with bounds that double.
  private static Delay histogram(long firstMillis, int... counts) {
    return random -> {
      int drawn = random.nextInt(counts[counts.length - 1]);
      long bucket = IntStream.of(counts).filter(below -> below <= drawn).count();
      return bucket == 0 ? 0 : random.nextLong((firstMillis << bucket) / 2, firstMillis << bucket);
    };
  }
}
