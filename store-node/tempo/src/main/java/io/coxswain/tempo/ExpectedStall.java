package io.coxswain.tempo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// A past stall that is expected to happen again.
///
/// @param perHour this stall's share of the rate at which stalls like it occur
record ExpectedStall(Stall stall, double perHour) {

  static final double HOUR_MILLIS = 3_600_000;

  /// The number of similar stalls that make a recurring series. A single freeze of a host must not
  /// raise the election timeout, which would slow every failover.
  private static final int REPEATS_MIN = 3;

  /// A shorter stall counts as a repetition of a longer one if their durations differ by at most
  /// this factor.
  private static final double SIMILAR_FACTOR = 1.5;

  /// A series of stalls has ended once no stall has occurred for this long, and also for
  /// [#QUIET_INTERVALS] times the series' median interval.
  private static final long QUIET_MILLIS_MIN = 120_000;

  private static final long QUIET_INTERVALS = 4;

  /// The shortest period over which a stall rate is computed. Without it, the first few stalls of a
  /// burst would give an arbitrarily high rate.
  private static final long SPAN_MILLIS_MIN = 15_000;

  /// Selects the stalls that belong to an ongoing series of similar stalls. Much shorter stalls do
  /// not count as repetitions of a long one, so ordinary noise cannot make a long stall look
  /// recurring.
  static List<ExpectedStall> selectRecurring(List<Stall> stalls) {
    List<Stall> newestFirst =
        stalls.stream()
            .filter(stall -> stall.kind() != Stall.Kind.LEADER_CHANGE)
            .sorted(Comparator.comparingLong(Stall::ageMillis))
            .toList();
    List<ExpectedStall> expected = new ArrayList<>();
    for (Stall stall : newestFirst) {
      List<Long> ages = new ArrayList<>();
      for (Stall other : newestFirst) {
        if (isRepetitionOf(other, stall)) {
          ages.add(other.ageMillis());
        }
      }
      if (ages.size() >= REPEATS_MIN && isSeriesOngoing(ages)) {
        long span = Math.max(ages.getLast(), SPAN_MILLIS_MIN);
        expected.add(new ExpectedStall(stall, HOUR_MILLIS / span));
      }
    }
    return expected;
  }

  private static boolean isRepetitionOf(Stall other, Stall stall) {
    return other.kind().endsWithElection() == stall.kind().endsWithElection()
        && SIMILAR_FACTOR * other.millis() >= stall.millis();
  }

  /// Whether the series is ongoing, given the ages of its stalls, newest first. It uses the median
  /// interval, so that a long gap between two bursts has no effect.
  private static boolean isSeriesOngoing(List<Long> ages) {
    if (ages.getFirst() < QUIET_MILLIS_MIN) {
      return true;
    }
    long[] intervals = new long[ages.size() - 1];
    Arrays.setAll(intervals, i -> ages.get(i + 1) - ages.get(i));
    Arrays.sort(intervals);
    return ages.getFirst() < QUIET_INTERVALS * intervals[(intervals.length - 1) / 2];
  }
}
