package io.coxswain.server.timing;

import io.coxswain.api.telemetry.Peaks;
import io.coxswain.server.world.Clock;
import java.time.Duration;

/// A leader's gap of contact with a quorum: now minus the newest moment at which it sent something that a
/// majority has answered. The core knows it at any moment; here its peaks are kept, one sample each,
/// because a gap that grows for a second is one event and not a hundred (timing.md, `Z`). Fed by the
/// consensus lane; read by any thread.
public final class ContactMeter {
  private final SlidingHistogram peaks;
  private final PeakLog delays = new PeakLog(PeakLog.NOISE, Duration.ofHours(1));
  private volatile boolean settling;
  private final Clock clock;
  private final StallLog stalls;

  /// The gap when nothing is late.
  private volatile long usualNanos = TimingFloor.ELECTION_NANOS_MAX;

  /// The largest gap since it last shrank; 0 while this member does not lead.
  private volatile long rising;

  ContactMeter(Clock clock, StallLog stalls) {
    this.clock = clock;
    this.stalls = stalls;
    this.peaks = SlidingHistogram.ofAnHour(clock);
  }

  /// The gap now. Ask the core before and after it hears an answer, so that no peak is missed.
  public void observe(long gapNanos) {
    long now = clock.nanoTime();
    if (gapNanos < rising) {
      delays.record(now, settling ? 0 : rising - usualNanos);
      stalls.onGapEnded(now, rising - usualNanos);
      peaks.record(rising);
    }
    stalls.onContact(now, gapNanos - usualNanos);
    rising = gapNanos;
  }

  /// This member does not lead any more: the last gap is a peak too, but no delay, since no timeout would have outlasted a quorum that is gone.
  public void ended() {
    if (rising > 0) {
      peaks.record(rising);
      rising = 0;
    }
  }

  /// The gap when it was last observed; 0 while this member does not lead.
  public long nowNanos() {
    return rising;
  }

  /// Peaks of the last hour, of all times this member led in it.
  public Figures figures() {
    return peaks.figures();
  }

  /// Sets whether a voter is starting or catching up. The gaps of that time are left out of [#delays].
  public void settling(boolean anyVoter) {
    settling = anyVoter;
  }

  /// A heartbeat interval and a round trip take so long from now on.
  public void expect(long nanos) {
    usualNanos = nanos;
  }

  /// By how much the gaps of the last hour exceeded that. A long heartbeat interval must not be its own reason.
  public Peaks delays(long nowNanos) {
    return delays.summary(nowNanos);
  }
}
