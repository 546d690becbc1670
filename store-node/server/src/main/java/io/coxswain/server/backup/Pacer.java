package io.coxswain.server.backup;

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
  private long restsUntilNanos = Long.MAX_VALUE;

  Pacer(LongSupplier appliedIndex, long nowNanos) {
    this.appliedIndex = appliedIndex;
    this.index = appliedIndex.getAsLong();
    this.busyUntilNanos = nowNanos;
  }

  /// Records one step of work, and starts a pause if one is due.
  void worked(long fromNanos, long untilNanos) {
    long now = appliedIndex.getAsLong();
    if (now != index) {
      index = now;
      busyUntilNanos = untilNanos + BUSY_NANOS;
    }
    workedNanos += untilNanos - fromNanos;
    if (workedNanos >= TURN_NANOS && untilNanos - busyUntilNanos < 0) {
      workedNanos = 0;
      restsUntilNanos = untilNanos + TURN_NANOS;
    }
  }

  boolean rests(long nowNanos) {
    if (restsUntilNanos != Long.MAX_VALUE && nowNanos - restsUntilNanos >= 0) {
      restsUntilNanos = Long.MAX_VALUE;
    }
    return restsUntilNanos != Long.MAX_VALUE;
  }

  /// The end of the current pause, or [Long#MAX_VALUE] if there is none.
  long restsUntilNanos() {
    return restsUntilNanos;
  }
}
