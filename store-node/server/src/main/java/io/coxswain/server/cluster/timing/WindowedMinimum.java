package io.coxswain.server.cluster.timing;

import java.util.Arrays;

/// Keeps the minimum duration per second, for the most recent seconds that had a sample. Seconds
/// without a sample are skipped, so a burst of late responses after a pause replaces one slot and
/// not the whole window. Not thread-safe.
final class WindowedMinimum {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final long[] minima;
  private final long[] sorted;
  private int seconds;
  private int newest;
  private long newestSinceNanos;
  private boolean isSorted;

  WindowedMinimum(int windowSeconds) {
    minima = new long[windowSeconds];
    sorted = new long[windowSeconds];
  }

  void add(long nowNanos, long nanos) {
    if (seconds == 0 || nowNanos - newestSinceNanos >= SECOND_NANOS) {
      newest = seconds == 0 ? 0 : (newest + 1) % minima.length;
      seconds = Math.min(seconds + 1, minima.length);
      newestSinceNanos = nowNanos;
    } else if (nanos >= minima[newest]) {
      return;
    }
    minima[newest] = nanos;
    isSorted = false;
  }

  /// How many seconds of the window have a sample.
  int sampledSeconds() {
    return seconds;
  }

  /// @param rank 0 for the smallest per-second minimum; must be less than [#sampledSeconds()]
  long nthSmallest(int rank) {
    if (!isSorted) {
      System.arraycopy(minima, 0, sorted, 0, seconds);
      Arrays.sort(sorted, 0, seconds);
      isSorted = true;
    }
    return sorted[rank];
  }
}
