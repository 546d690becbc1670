package io.coxswain.server.limits.fairness;

import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Limits the work that is proposed but not yet applied, in units of [WriteCost]. Not thread-safe.
///
/// A fixed window would either throttle a cluster with long round trips or let a queue build up in
/// the Raft log of a slow one. The window therefore adapts in rounds. It grows while write latency
/// stays near the baseline, which is the latency at the smallest window, and shrinks otherwise.
///
/// The baseline is measured in short probes. All members probe at the same wall-clock times.
/// Otherwise each member would mistake the queuing delay that the others cause for network latency,
/// and all windows would keep growing. Clock skew between members can therefore raise latency under
/// overload, but has no other effect.
final class ProposalWindow {
  static final long MIN = 8 * WriteCost.REQUEST;

  /// The latency may exceed the baseline by this factor and [#SLACK_NANOS].
  private static final double TOLERANCE = 1.5;

  private static final long SLACK_NANOS = Duration.ofMillis(1).toNanos();
  private static final long ROUND_NANOS_MIN = Duration.ofMillis(20).toNanos();

  /// The number of rounds in one probe, which measures the baseline latency. Two are needed,
  /// because writes in the first round may still queue behind other members' writes.
  private static final int PROBE_ROUNDS = 2;

  /// The number of rounds between probes. The resulting period in milliseconds is rounded down to a
  /// power of two, so that the probes of members with different periods still coincide.
  private static final int PERIOD_ROUNDS = 64;

  /// An underused window shrinks, but keeps capacity for a burst of writes. It keeps [#MIN], plus
  /// one write for every this many nanoseconds of baseline latency.
  private static final long BURST_NANOS_PER_WRITE = Duration.ofMillis(1).toNanos();

  private final Clock clock;
  private final long max;
  private long size = MIN;
  private double baselineNanos;
  private int probeRoundsLeft = PROBE_ROUNDS;
  private long lastWallMillis;

  private long roundStartNanos;
  private long latencySumNanos;
  private int samples;

  /// The peak of the work in flight in this round. It is sampled when a write is proposed, and
  /// excludes that write.
  private long peakInFlight;

  private boolean wasFull;

  ProposalWindow(long max, Clock clock) {
    this.clock = clock;
    this.max = Math.max(max, MIN);
    this.roundStartNanos = clock.nanoTime();
  }

  long size() {
    return isMeasuringBaseline() ? MIN : size;
  }

  private boolean isMeasuringBaseline() {
    return probeRoundsLeft > 0;
  }

  /// @param inFlight the work in flight without this write
  void onProposed(long inFlight, long cost) {
    peakInFlight = Math.max(peakInFlight, inFlight);
    wasFull |= inFlight + cost >= size();
  }

  void onApplied(long proposedNanos, long nowNanos) {
    if (proposedNanos - roundStartNanos < 0) {
      // Ignore a write of an earlier round, whose latency reflects the previous window size.
      return;
    }
    latencySumNanos += nowNanos - proposedNanos;
    samples++;
    if (nowNanos - roundStartNanos >= ROUND_NANOS_MIN) {
      endRound(Math.max(1, (double) latencySumNanos / samples));
      roundStartNanos = nowNanos;
      latencySumNanos = 0;
      samples = 0;
      peakInFlight = 0;
      wasFull = false;
    }
  }

  private void endRound(double latencyNanos) {
    long wallMillis = clock.wallMillis();
    if (isMeasuringBaseline()) {
      boolean first = probeRoundsLeft == PROBE_ROUNDS;
      baselineNanos = first ? latencyNanos : Math.min(baselineNanos, latencyNanos);
      probeRoundsLeft--;
    } else {
      baselineNanos = Math.min(baselineNanos, (baselineNanos + latencyNanos) / 2);
      resize(latencyNanos);
      long roundMillis =
          TimeUnit.NANOSECONDS.toMillis(Math.max((long) baselineNanos, ROUND_NANOS_MIN));
      long period = Long.highestOneBit(PERIOD_ROUNDS * roundMillis);
      if (wallMillis / period != lastWallMillis / period) {
        probeRoundsLeft = PROBE_ROUNDS;
      }
    }
    lastWallMillis = wallMillis;
  }

  private void resize(double latencyNanos) {
    double next;
    if (wasFull) {
      next = size * Math.clamp((baselineNanos * TOLERANCE + SLACK_NANOS) / latencyNanos, 0.5, 2);
    } else {
      double burst = MIN + WriteCost.REQUEST * baselineNanos / BURST_NANOS_PER_WRITE;
      next = Math.max((double) Math.min(size, 2 * peakInFlight), burst);
    }
    size = Math.clamp((long) next, MIN, max);
  }
}
