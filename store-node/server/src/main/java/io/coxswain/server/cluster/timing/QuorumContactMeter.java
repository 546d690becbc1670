package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.Peaks;
import io.coxswain.server.base.world.Clock;
import java.time.Duration;

/// Measures the leader's contact gap: the time since it sent the latest message that a quorum has
/// acknowledged. The Raft core provides the current gap. This class records one sample per peak,
/// because a gap that grows for a second is one event however often it is observed. The consensus
/// lane writes it, and any thread may read it.
public final class QuorumContactMeter {
  private final SlidingHistogram peaks;
  private final PeakLog delays = new PeakLog(PeakLog.NOISE, Duration.ofHours(1));
  private volatile boolean settling;
  private final Clock clock;
  private final StallLog stalls;

  /// The expected gap when no response is late.
  private volatile long expectedGapNanos = TimingFloor.ELECTION_NANOS_MAX;

  /// The latest gap, which is recorded as a peak when a smaller one follows. It is 0 while this
  /// member is not the leader.
  private volatile long currentGapNanos;

  QuorumContactMeter(Clock clock, StallLog stalls) {
    this.clock = clock;
    this.stalls = stalls;
    this.peaks = SlidingHistogram.withOneHourWindow(clock);
  }

  /// Records the current gap. Call it before and after the Raft core processes a response, so that
  /// no peak is missed.
  public void observe(long gapNanos) {
    long now = clock.nanoTime();
    if (gapNanos < currentGapNanos) {
      delays.record(now, settling ? 0 : currentGapNanos - expectedGapNanos);
      stalls.onQuorumResponse(now, currentGapNanos - expectedGapNanos);
      peaks.record(currentGapNanos);
    }
    stalls.onFollowerResponse(now, gapNanos - expectedGapNanos);
    currentGapNanos = gapNanos;
  }

  /// Records the last quorum contact gap when this member loses leadership. The gap counts in
  /// [#peakStats] but not in [#delays], because no timeout would have helped against a lost quorum.
  public void onLeadershipLost() {
    if (currentGapNanos > 0) {
      peaks.record(currentGapNanos);
      currentGapNanos = 0;
    }
  }

  /// The gap when it was last observed; 0 while this member does not lead.
  public long currentGapNanos() {
    return currentGapNanos;
  }

  /// The distribution of the gap's peaks in the last hour, across all terms that this member led.
  public Figures peakStats() {
    return peaks.summarize();
  }

  /// Sets whether any voter is starting or catching up. Gaps during that time are excluded from
  /// [#delays].
  public void setVoterStartingOrCatchingUp(boolean value) {
    settling = value;
  }

  /// Sets the expected gap: one heartbeat interval plus one round trip.
  public void setExpectedGap(long nanos) {
    expectedGapNanos = nanos;
    stalls.setExpectedGap(nanos);
  }

  /// Returns how far the last hour's contact gaps exceeded the expected gap. Only the excess
  /// counts, so that a long heartbeat interval does not look like a delay that justifies long
  /// timeouts.
  public Peaks delays(long nowNanos) {
    return delays.summary(nowNanos);
  }
}
