package io.coxswain.server.cluster.health;

import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongBinaryOperator;
import java.util.function.Supplier;

/// Detects that this process runs too little to answer its clients in time. It uses the real clock,
/// whereas the other health measurements leave out pauses. Confined to the [HealthMonitor]'s lane.
///
/// Starvation needs two signs: the process is paused for most of the time, and work waits for a
/// progress deadline, or repeatedly for half of one. A throttled member that keeps up shows only the
/// first, and an overloaded one only the second. Starvation lasts for as long as the first sign,
/// because the second one disappears when the clients have moved.
final class StarvationMeter {
  static final int PAUSED_PERCENT_MIN = 50;
  private static final int PROBE_PAUSED_PERCENT_MIN = 10;
  private static final int PAUSE_WINDOW_DEADLINES = 2;

  /// How many health checks must see a long wait. A single pause delays only one of them.
  private static final int SLOW_CHECKS_MIN = 3;

  private static final int SLOW_WINDOW_DEADLINES = 8;

  private final LongBinaryOperator pausedNanos;
  private final Supplier<CompletableFuture<?>> clientLoopProbe;
  private final Clock clock;
  private final ArrayDeque<Long> slowChecks = new ArrayDeque<>();
  private CompletableFuture<?> probe = CompletableFuture.completedFuture(null);
  private long probeStartNanos;
  private int pausedPercent;
  private boolean starved;
  private boolean probeFoundPending;
  private long stuckAtNanos;
  private boolean loopsStuck;

  /// @param pausedNanos how long the process was paused between two times
  /// @param clientLoopProbe returns a future that completes when every client event loop has run a
  ///     task
  StarvationMeter(
      LongBinaryOperator pausedNanos, Supplier<CompletableFuture<?>> clientLoopProbe, Clock clock) {
    this.pausedNanos = pausedNanos;
    this.clientLoopProbe = clientLoopProbe;
    this.clock = clock;
  }

  /// Takes the measurements of one health check.
  ///
  /// @param lateNanos how late this check is
  void update(long lateNanos, Duration deadline) {
    long now = clock.nanoTime();
    long probeNanos = probe.isDone() ? 0 : now - probeStartNanos;
    if (Math.max(lateNanos, probeNanos) >= deadline.toNanos() / 2) {
      slowChecks.add(now);
    }
    slowChecks.removeIf(check -> now - check > SLOW_WINDOW_DEADLINES * deadline.toNanos());
    sample(deadline);
  }

  /// Measures the pauses and the client event loops. It is cheap, and may be called between checks.
  void sample(Duration deadline) {
    long now = clock.nanoTime();
    long window = PAUSE_WINDOW_DEADLINES * deadline.toNanos();
    pausedPercent = Math.clamp(100 * pausedNanos.applyAsLong(now - window, now) / window, 0, 100);

    if (probe.isDone()) {
      loopsStuck = false;
      // Probe only while pauses are building up, so that an idle member does not wake its loops.
      if (pausedPercent >= PROBE_PAUSED_PERCENT_MIN) {
        probeStartNanos = now;
        probeFoundPending = false;
        probe = clientLoopProbe.get();
      }
    } else if (!probeFoundPending) {
      // This may be the end of a single pause, so the loops get more time.
      probeFoundPending = true;
      long grace = deadline.toNanos() / HealthMonitor.CHECKS_PER_DEADLINE;
      stuckAtNanos = now + Math.max(grace, deadline.toNanos() - (now - probeStartNanos));
    } else {
      loopsStuck = now - stuckAtNanos >= 0;
    }
    starved =
        pausedPercent >= PAUSED_PERCENT_MIN
            && (starved || loopsStuck || slowChecks.size() >= SLOW_CHECKS_MIN);
  }

  /// Whether a client event loop has not finished a round, although this process has been running.
  boolean areLoopsStuck() {
    return loopsStuck;
  }

  int pausedPercent() {
    return pausedPercent;
  }

  boolean isStarved() {
    return starved;
  }
}
