package io.coxswain.server.cluster.backup;

import java.util.function.LongSupplier;

/// Throttles exports while entries are being applied, by alternating short periods of work and
/// sleep. A thread that never sleeps could make a write wait for a whole scheduler time slice.
final class Pacer {
  static final long TURN_NANOS = 200_000;

  /// The member counts as busy for this long after it applies an entry.
  static final long BUSY_NANOS = 100_000_000;

  private final LongSupplier appliedIndex;
  private long index;
  private long busyUntilNanos;
  private long workedNanos;
  private long pausedUntilNanos = Long.MAX_VALUE;

  Pacer(LongSupplier appliedIndex, long nowNanos) {
    this.appliedIndex = appliedIndex;
    this.index = appliedIndex.getAsLong();
    this.busyUntilNanos = nowNanos;
  }

  /// Records one step of work, and starts a pause if one is due.
  void recordWork(long fromNanos, long untilNanos) {
    long currentIndex = appliedIndex.getAsLong();
    if (currentIndex != index) {
      index = currentIndex;
      busyUntilNanos = untilNanos + BUSY_NANOS;
    }
    workedNanos += untilNanos - fromNanos;
    if (workedNanos >= TURN_NANOS && untilNanos - busyUntilNanos < 0) {
      workedNanos = 0;
      pausedUntilNanos = untilNanos + TURN_NANOS;
    }
  }

  boolean isPaused(long nowNanos) {
    if (pausedUntilNanos != Long.MAX_VALUE && nowNanos - pausedUntilNanos >= 0) {
      pausedUntilNanos = Long.MAX_VALUE;
    }
    return pausedUntilNanos != Long.MAX_VALUE;
  }

  /// The end of the current pause, or [Long#MAX_VALUE] if there is none.
  long pausedUntilNanos() {
    return pausedUntilNanos;
  }
}
