package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.ClockOffset;
import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Measures how far a peer's wall clock is ahead of this member's. Thread-safe.
///
/// The peer reads its clock at an unknown moment between a probe and its echo. The middle of that
/// time is assumed, so the error is at most half of the echo time. A slow or asymmetric link, or a
/// pause of either member, widens this bound but cannot break it. The meter keeps the most precise
/// recent sample.
public final class ClockOffsetMeter {
  /// A sample is replaced at this age, even by a less precise one, because clocks drift.
  private static final long REPLACE_NANOS = Duration.ofSeconds(10).toNanos();

  private static final long EXPIRE_NANOS = 2 * REPLACE_NANOS;

  /// Both wall clocks are read in whole milliseconds.
  private static final double RESOLUTION_MILLIS = 1;

  private final Clock clock;
  private @Nullable Sample best;

  private record Sample(long atNanos, double millis, double errorMillis) {
    /// Whether both samples cannot be true, which means that a clock was set between them.
    boolean contradicts(Sample other) {
      return Math.abs(millis - other.millis) > errorMillis + other.errorMillis;
    }
  }

  public ClockOffsetMeter(Clock clock) {
    this.clock = clock;
  }

  /// Records an echo that has just arrived.
  ///
  /// @param sentNanos when this member sent the probe
  /// @param peerUnixMillis the peer's wall clock when it responded
  public synchronized void record(long sentNanos, long peerUnixMillis) {
    // Read the wall clock first, so that a pause between the two reads counts as echo time.
    long ownUnixMillis = clock.wallMillis();
    long now = clock.nanoTime();
    double halfEchoMillis = (now - sentNanos) / 2e6;
    Sample next =
        new Sample(
            now,
            (double) peerUnixMillis - (double) ownUnixMillis + halfEchoMillis,
            halfEchoMillis + RESOLUTION_MILLIS);
    if (best == null
        || next.errorMillis <= best.errorMillis
        || next.contradicts(best)
        || now - best.atNanos > REPLACE_NANOS) {
      best = next;
    }
  }

  /// The offset, or empty if there is no recent sample.
  public synchronized Optional<ClockOffset> offset() {
    return Optional.ofNullable(best)
        .filter(sample -> clock.nanoTime() - sample.atNanos < EXPIRE_NANOS)
        .map(sample ->
            ClockOffset.newBuilder()
                .setMillis(sample.millis)
                .setErrorMillis(sample.errorMillis)
                .build());
  }
}
