package io.coxswain.server.cluster.tuning;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/// Measures the writes per second over the last minute. Confined to the [Tuner]'s lane.
///
/// The window is fixed, because a decaying average would remember a heavy writer for many minutes
/// after it has left.
public final class WriteRateMeter {
  private static final long WINDOW_NANOS = 60_000_000_000L;

  private final LongSupplier writes;
  private final Deque<Sample> samples = new ArrayDeque<>();

  private record Sample(long nanos, long writes) {}

  /// @param writes returns the total number of writes since startup
  public WriteRateMeter(LongSupplier writes) {
    this.writes = writes;
  }

  /// Takes a sample and returns the rate. Call it once per round.
  double sampleWritesPerSecond(long nowNanos) {
    Sample now = new Sample(nowNanos, writes.getAsLong());
    samples.addLast(now);
    while (nowNanos - samples.getFirst().nanos() > WINDOW_NANOS) {
      samples.removeFirst();
    }
    return (double) (now.writes() - samples.getFirst().writes()) / (WINDOW_NANOS / 1e9);
  }
}
