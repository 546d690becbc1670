package io.coxswain.server.backup;

import java.util.function.LongSupplier;

/// While entries are applied, exports work and rest in short turns. A thread that never sleeps makes each write that meets it wait for a whole time slice of the kernel.
final class Pacer {
  static final long TURN_NANOS = 200_000;

  /// So long after the last entry the next is expected.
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

  /// Notes one step.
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

  /// [Long#MAX_VALUE]: it does not rest.
  long restsUntilNanos() {
    return restsUntilNanos;
  }
}
