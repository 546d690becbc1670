package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.Peaks;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.HostFiles;
import java.util.concurrent.atomic.AtomicLong;

/// Measures process pauses with a thread that wakes every 10 ms. Typical causes are garbage
/// collection, CPU throttling, run-queue delay and a frozen VM.
///
/// Samples are weighted by time: a pause counts once for each 10 ms that it lasted. Unweighted, a
/// 400 ms pause every two minutes would be one sample in 12,000 and vanish from the percentiles,
/// although it causes elections.
///
/// Each wake-up costs an idle member CPU, so the thread wakes only every 40 ms while it is on time
/// and has seen no pause for five minutes. In that mode a pause can be underestimated by up to 30
/// ms.
public final class PauseMonitor implements Lane<Void> {
  /// The normal wake-up interval.
  public static final long PERIOD_NANOS = 10_000_000L;

  private static final long QUIET_PERIOD_NANOS = 4 * PERIOD_NANOS;
  private static final long QUIET_AFTER_NANOS = 300_000_000_000L;

  /// The thread uses the longer wake-up interval only while its mean wake-up delay is below this
  /// value, which equals waiting for a CPU 5 % of the time. Above that, the diagnosis assumes that
  /// the thread wakes every [#PERIOD_NANOS].
  private static final long ON_TIME_NANOS = PERIOD_NANOS / 20;

  private static final int MEAN_WAKE_UPS = 128;

  private final Clock clock;
  private final SlidingHistogram pauses;
  private final SettledPeaks peaks = new SettledPeaks(PeakLog.NOISE);
  private final RecentPauses recent = new RecentPauses();
  private final RunQueueMeter runQueue;
  private final AtomicLong longestNanos = new AtomicLong();

  private volatile Runnable listener = () -> {};
  private volatile long wakeAtNanos;
  private long periodNanos = PERIOD_NANOS;
  private long meanLateNanos;
  private long quietAtNanos;

  /// Whether the thread has woken before. The delay of the first wake-up is ignored, because it is
  /// the thread's startup time.
  private boolean started;

  public PauseMonitor(Clock clock, HostFiles files) {
    this.runQueue = new RunQueueMeter(files);
    this.clock = clock;
    this.pauses = SlidingHistogram.withOneHourWindow(clock);
    this.wakeAtNanos = clock.nanoTime() + PERIOD_NANOS;
    this.quietAtNanos = wakeAtNanos;
  }

  @Override
  public void on(Void nothing) {}

  @Override
  public void onDeadline() {
    recordWakeUp();
    listener.run();
  }

  /// Sets a task that runs after each wake-up. It must not block. Thread-safe.
  public void setWakeUpListener(Runnable task) {
    listener = task;
  }

  @Override
  public long nextDeadlineNanos() {
    return wakeAtNanos;
  }

  /// Records one wake-up.
  ///
  /// @return how late the wake-up was, in nanoseconds
  long recordWakeUp() {
    long now = clock.nanoTime();
    long late = started ? Math.max(0, now - wakeAtNanos) : 0;
    started = true;
    pauses.record(late, (periodNanos + late) / PERIOD_NANOS);
    longestNanos.accumulateAndGet(late, Math::max);
    peaks.record(now, late);
    runQueue.onWakeUp(now, late);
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
  public Figures pauseStats() {
    return pauses.summarize();
  }

  /// Returns the longest pause since the last call. It resets the value, so there must be only one
  /// caller. Thread-safe.
  public long getAndResetLongestPauseNanos() {
    return longestNanos.getAndSet(0);
  }

  void setSettling(boolean settling) {
    peaks.setSettling(settling);
    runQueue.setSettling(settling);
  }

  /// The long pauses of the last hour. Thread-safe.
  public Peaks peaks(long nowNanos) {
    return peaks.summary(nowNanos);
  }

  /// Returns the meter for how much of each pause was spent waiting for a CPU.
  public RunQueueMeter runQueueMeter() {
    return runQueue;
  }

  /// How long this process was paused between the two times. It includes a pause that the monitor
  /// has not recorded yet, because the caller's thread may resume first.
  public long pausedNanos(long sinceNanos, long nowNanos) {
    long unrecorded = Math.max(0, nowNanos - wakeAtNanos);
    return unrecorded + recent.totalNanos(sinceNanos);
  }
}
