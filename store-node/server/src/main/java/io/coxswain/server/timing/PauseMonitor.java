package io.coxswain.server.timing;

import io.coxswain.api.telemetry.Peaks;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.world.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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
  private final PeakLog peaks = new PeakLog(PeakLog.NOISE, Duration.ofHours(1));
  private final AtomicLong longestNanos = new AtomicLong();

  /// Takes the pauses instead while the member is settling, and is dropped afterwards.
  private volatile @Nullable PeakLog whileSettling;

  private volatile long wakeAtNanos;

  /// The last pause, less the time that has passed since.
  private volatile long fadingNanos;

  /// The first waking tells how long it took to start, not how late it is.
  private boolean started;

  public PauseMonitor(Clock clock) {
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
    Objects.requireNonNullElse(whileSettling, peaks).record(now, late);
    long before = fadingNanos;
    fadingNanos = Math.max(late, before - PERIOD_NANOS);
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

  /// The long ones of the last hour. Thread-safe.
  /// Sets whether the member is starting or catching up. The pauses of that time are forgotten when it ends. For one thread.
  public void settling(boolean settling) {
    if (settling != (whileSettling != null)) {
      whileSettling = settling ? new PeakLog(PeakLog.NOISE, Duration.ofHours(1)) : null;
    }
  }

  /// The long pauses of the last hour. While the member is settling, the pauses of that time instead if they are worse. Thread-safe.
  public Peaks peaks(long nowNanos) {
    Peaks settled = peaks.summary(nowNanos);
    PeakLog passing = whileSettling;
    Peaks recent = passing == null ? settled : passing.summary(nowNanos);
    return recent.getRecentMillis() > settled.getRecentMillis() ? recent : settled;
  }

  /// The length of a pause that has just ended, whichever thread wakes first.
  long justNowNanos(long nowNanos) {
    return Math.max(fadingNanos, nowNanos - wakeAtNanos);
  }
}
