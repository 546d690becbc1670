package io.coxswain.server.frontend.gateway;

import io.coxswain.server.base.platform.HeapSizing;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.pacing.Pacer;
import io.coxswain.server.limits.pacing.Pacing;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Ticks the [Pacer] from a timer that rotates over the client event loops. How late the timer
/// fires measures the scheduling delay: like a request, the timer waits for a CPU, for the garbage
/// collector and for the loop's other work.
final class PacerTimer {
  private static final long SIZING_NANOS = 1_000_000_000;

  private final List<EventExecutor> loops = new ArrayList<>();
  private final Pacer pacer;
  private final Clock clock;
  private final Runnable releaseWrites;
  private int loopIndex;
  private long turnNanos;
  private long releasedNanos;
  private long sizedNanos;
  private boolean wasPacing;
  private volatile boolean stopped;

  PacerTimer(Iterable<EventExecutor> loops, Pacer pacer, Clock clock, Runnable releaseWrites) {
    loops.forEach(this.loops::add);
    this.pacer = pacer;
    this.clock = clock;
    this.releaseWrites = releaseWrites;
    this.releasedNanos = clock.nanoTime();
    this.turnNanos = releasedNanos;
    this.sizedNanos = releasedNanos;
  }

  void start() {
    schedule(0);
  }

  void stop() {
    stopped = true;
  }

  private void schedule(long nanos) {
    long due = clock.nanoTime() + nanos;
    var _ = loops.get(loopIndex).schedule(() -> tick(due), nanos, TimeUnit.NANOSECONDS);
  }

  private void tick(long dueNanos) {
    if (stopped) {
      return;
    }
    long now = clock.nanoTime();
    long next = pacer.tick(Math.max(0, now - dueNanos));
    updateHeapSizing(now);
    if (now + next - releasedNanos > Pacing.WRITE_BATCH_NANOS) {
      releasedNanos = now;
      loops.get(loopIndex).execute(releaseWrites);
    }
    if (now + next - turnNanos > Pacing.RETRY_NANOS) {
      turnNanos = now;
      loopIndex = (loopIndex + 1) % loops.size();
    }
    schedule(next);
  }

  /// Lets the heap grow while pacing is active, because the garbage from one tenant's request flood
  /// causes GC pauses for all tenants.
  private void updateHeapSizing(long nowNanos) {
    if ((wasPacing || pacer.isPacing()) && nowNanos - sizedNanos > SIZING_NANOS) {
      sizedNanos = nowNanos;
      wasPacing = pacer.isPacing();
      HeapSizing.ROOMY.setActive(wasPacing);
    }
  }
}
