package io.coxswain.server.timing;

import io.coxswain.api.telemetry.Peaks;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.world.Clock;
import io.coxswain.server.world.HostFiles;
import java.util.concurrent.atomic.AtomicLong;

/// Measures pauses of this process by a thread that wakes every 10 ms: garbage collection, throttling, a
/// run queue, a frozen machine.
///
/// Weighted by time: a pause counts once for each 10 ms it lasted, because that is how much time it spoiled.
/// As one late sample among twelve thousand a 400 ms pause every two minutes would vanish, and yet it is
/// what elects.
public final class PauseMonitor implements Lane<Void> {
  /// How often it wakes.
  public static final long PERIOD_NANOS = 10_000_000L;

  private final Clock clock;
  private final SlidingHistogram pauses;
  private final SettledPeaks peaks = new SettledPeaks(PeakLog.NOISE);
  private final RecentPauses recent = new RecentPauses();
  private final RunQueueMeter runQueue;
  private final AtomicLong longestNanos = new AtomicLong();

  private volatile long wakeAtNanos;

  /// The first waking tells how long it took to start, not how late it is.
  private boolean started;

  public PauseMonitor(Clock clock, HostFiles files) {
    this.runQueue = new RunQueueMeter(files);
    this.clock = clock;
    this.pauses = SlidingHistogram.ofAnHour(clock);
    this.wakeAtNanos = clock.nanoTime() + PERIOD_NANOS;
  }

  @Override
  public void on(Void nothing) {}

  @Override
  public void onDeadline() {
    wake();
  }

  @Override
  public long nextDeadlineNanos() {
    return wakeAtNanos;
  }

  /// Measures.
  ///
  /// @return how late this is
  long wake() {
    long now = clock.nanoTime();
    long late = started ? Math.max(0, now - wakeAtNanos) : 0;
    started = true;
    pauses.record(late, 1 + late / PERIOD_NANOS);
    longestNanos.accumulateAndGet(late, Math::max);
    peaks.record(now, late);
    runQueue.woke(now, late);
    recent.record(now, late);
    wakeAtNanos = now + PERIOD_NANOS;
    return late;
  }

  /// Pauses of the last hour. Thread-safe.
  public Figures figures() {
    return pauses.figures();
  }

  /// The longest pause since the last call, so it serves one caller. Thread-safe.
  public long takeLongestNanos() {
    return longestNanos.getAndSet(0);
  }

  void settling(boolean settling) {
    peaks.settling(settling);
    runQueue.settling(settling);
  }

  /// The long pauses of the last hour. Thread-safe.
  public Peaks peaks(long nowNanos) {
    return peaks.summary(nowNanos);
  }

  /// The part of the pauses that was spent waiting for a CPU.
  public RunQueueMeter runQueue() {
    return runQueue;
  }

  /// How much of the time between the two this process was paused, whichever thread wakes first.
  long pausedNanos(long sinceNanos, long nowNanos) {
    long unrecorded = Math.max(0, nowNanos - wakeAtNanos);
    return unrecorded + recent.totalNanos(sinceNanos);
  }
}
