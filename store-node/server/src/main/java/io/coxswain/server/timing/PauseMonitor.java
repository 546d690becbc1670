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
///
/// Each wake-up costs an idle member CPU. So the thread wakes only every 40 ms while it is on time and has seen no pause for five minutes. The
/// first pause after such a time can be measured up to 30 ms shorter than the following ones.
public final class PauseMonitor implements Lane<Void> {
  /// How often it wakes while there is something to measure.
  public static final long PERIOD_NANOS = 10_000_000L;

  private static final long QUIET_PERIOD_NANOS = 4 * PERIOD_NANOS;
  private static final long QUIET_AFTER_NANOS = 300_000_000_000L;

  /// This mean delay is a run-queue share of 5 %. The diagnosis judges higher shares, and assumes [#PERIOD_NANOS] for them.
  private static final long ON_TIME_NANOS = PERIOD_NANOS / 20;

  private static final int MEAN_WAKE_UPS = 128;

  private final Clock clock;
  private final SlidingHistogram pauses;
  private final SettledPeaks peaks = new SettledPeaks(PeakLog.NOISE);
  private final RecentPauses recent = new RecentPauses();
  private final RunQueueMeter runQueue;
  private final AtomicLong longestNanos = new AtomicLong();

  private volatile long wakeAtNanos;
  private long periodNanos = PERIOD_NANOS;
  private long meanLateNanos;
  private long quietAtNanos;

  /// The first waking tells how long it took to start, not how late it is.
  private boolean started;

  public PauseMonitor(Clock clock, HostFiles files) {
    this.runQueue = new RunQueueMeter(files);
    this.clock = clock;
    this.pauses = SlidingHistogram.ofAnHour(clock);
    this.wakeAtNanos = clock.nanoTime() + PERIOD_NANOS;
    this.quietAtNanos = wakeAtNanos;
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
    pauses.record(late, (periodNanos + late) / PERIOD_NANOS);
    longestNanos.accumulateAndGet(late, Math::max);
    peaks.record(now, late);
    runQueue.woke(now, late);
    recent.record(now, late);
    periodNanos = nextPeriodNanos(now, late);
    wakeAtNanos = now + periodNanos;
    return late;
  }

  private long nextPeriodNanos(long nowNanos, long lateNanos) {
    meanLateNanos += (lateNanos - meanLateNanos) / MEAN_WAKE_UPS;
    if (peaks.isSettling()) {
      return PERIOD_NANOS;
    }
    if (lateNanos > PeakLog.NOISE.toNanos()) {
      quietAtNanos = nowNanos + QUIET_AFTER_NANOS;
    }
    return nowNanos - quietAtNanos >= 0 && meanLateNanos < ON_TIME_NANOS
        ? QUIET_PERIOD_NANOS
        : PERIOD_NANOS;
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
