package io.coxswain.server.cluster.health;

import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongBinaryOperator;
import java.util.function.Supplier;

/// Detects that this process runs too little to answer its clients in time. It uses the real clock,
/// whereas the other health measurements leave out pauses. The health lane calls [#recordCheck], the
/// [StarvationWatchdog] calls [#sample], and neither waits for the other.
///
/// Starvation needs two signs: the process is paused for most of the time, and work waits for half
/// a progress deadline. A throttled member that keeps up shows only the first, and an overloaded one
/// only the second. Starvation lasts for as long as the first sign, because the second one disappears
/// when the clients have moved.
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
  private final Queue<SlowCheck> slowChecks = new ConcurrentLinkedQueue<>();
  private volatile long checkedNanos;
  private volatile Probe probe = new Probe(CompletableFuture.completedFuture(null), 0);
  private volatile boolean starved;

  /// @param lateNanos 0 if the check was on time, and only the client event loops were slow
  private record SlowCheck(long atNanos, long lateNanos) {}

  private record Probe(CompletableFuture<?> round, long dueNanos) {}

  /// @param pausedNanos how long the process was paused between two times
  /// @param clientLoopProbe returns a future that completes when every client event loop has run a
  ///     task
  StarvationMeter(
      LongBinaryOperator pausedNanos, Supplier<CompletableFuture<?>> clientLoopProbe, Clock clock) {
    this.pausedNanos = pausedNanos;
    this.clientLoopProbe = clientLoopProbe;
    this.clock = clock;
    this.checkedNanos = clock.nanoTime();
  }

  void recordCheck(Duration deadline) {
    long now = clock.nanoTime();
    long lateNanos = longDelayOfCheck(now, deadline);
    if (lateNanos > 0 || areLoopsStuck()) {
      slowChecks.add(new SlowCheck(now, lateNanos));
    }
    checkedNanos = now;
  }

  /// How late the next check is, or 0 if that is less than half a deadline.
  private long longDelayOfCheck(long nowNanos, Duration deadline) {
    long late = nowNanos - checkedNanos - HealthMonitor.intervalNanos(deadline);
    return late >= deadline.toNanos() / 2 ? late : 0;
  }

  /// The share of the last two deadlines in which the process was paused or a check was long
  /// overdue, whichever is higher. A CPU quota throttles each CPU separately, so the thread that
  /// measures the pauses can run while the busy threads wait on another CPU.
  int pausedPercent(Duration deadline) {
    long now = clock.nanoTime();
    long window = PAUSE_WINDOW_DEADLINES * deadline.toNanos();
    long overdue = longDelayOfCheck(now, deadline);
    for (SlowCheck check : slowChecks) {
      overdue += Math.clamp(check.atNanos - (now - window), 0, check.lateNanos);
    }
    long paused = Math.max(overdue, pausedNanos.applyAsLong(now - window, now));
    return Math.clamp(100 * paused / window, 0, 100);
  }

  /// Probes the client event loops, and decides whether the process is starved.
  void sample(Duration deadline) {
    long now = clock.nanoTime();
    slowChecks.removeIf(check -> now - check.atNanos > SLOW_WINDOW_DEADLINES * deadline.toNanos());
    int pausedPercent = pausedPercent(deadline);

    // Probe only while pauses are building up, so that an idle member does not wake its loops.
    if (probe.round.isDone() && pausedPercent >= PROBE_PAUSED_PERCENT_MIN) {
      probe = new Probe(clientLoopProbe.get(), now + deadline.toNanos() / 2);
    }
    starved =
        pausedPercent >= PAUSED_PERCENT_MIN
            && (starved || areLoopsStuck() || slowChecks.size() >= SLOW_CHECKS_MIN);
  }

  /// Whether a client event loop has not finished a round for half a deadline. A single pause cannot
  /// cause this, because the loops are probed only after an earlier one.
  boolean areLoopsStuck() {
    Probe last = probe;
    return clock.nanoTime() - last.dueNanos >= 0 && !last.round.isDone();
  }

  boolean isStarved() {
    return starved;
  }
}
