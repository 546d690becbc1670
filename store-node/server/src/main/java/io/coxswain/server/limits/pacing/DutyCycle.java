package io.coxswain.server.limits.pacing;

/// The fraction of one CPU that a paced user may spend on each kind of work. The fraction falls
/// quickly while the member's scheduling delay is above the target. Otherwise it rises slowly,
/// until it is too high to limit any user. Not thread-safe.
final class DutyCycle {
  /// The smallest duty cycle. It is above zero because the scheduling delay may have another cause,
  /// such as a busy host.
  static final double MIN = 0.01;

  private static final double MAX = 64;

  /// The target for the mean scheduling delay. It is low because a write incurs the delay at each
  /// of its more than ten thread handoffs.
  private static final double TARGET_NANOS = 300_000;

  /// The upper limit on the timer error. The smallest delay in a round, up to this limit, is
  /// assumed to come from the timer's resolution, and is subtracted from the mean delay.
  private static final long RESOLUTION_NANOS_MAX = 1_000_000;

  /// The growth factor per round, which doubles the duty cycle in about 35 rounds. The duty cycle
  /// grows until a round misses the delay target, so slow growth keeps such rounds rare.
  private static final double GROWTH = 1.02;

  private static final double STRONGEST_CUT = 0.25;
  private static final double MILDEST_CUT = 0.8;

  private double share = MAX;
  private long delaySumNanos;
  private long resolutionNanos = RESOLUTION_NANOS_MAX;
  private int samples;

  double cpuShare() {
    return share;
  }

  void recordDelay(long delayNanos) {
    delaySumNanos += delayNanos;
    resolutionNanos = Math.min(resolutionNanos, delayNanos);
    samples++;
  }

  /// Ends a round and adjusts the duty cycle to its mean scheduling delay. The round must have at
  /// least one sample.
  ///
  /// @param usedCpuShare the largest CPU fraction that a paced user consumed. If the duty cycle is
  ///     higher, a reduction starts from this value instead, because cutting an unused allowance
  ///     would have no effect.
  void adaptToDelay(double usedCpuShare) {
    double delay = (double) delaySumNanos / samples - resolutionNanos;
    double next =
        delay > TARGET_NANOS
            ? Math.min(share, usedCpuShare)
                * Math.clamp(TARGET_NANOS / delay, STRONGEST_CUT, MILDEST_CUT)
            : share * GROWTH;
    startRound(Math.clamp(next, MIN, MAX));
  }

  /// Lifts the limit after a round in which no user was paced.
  void reset() {
    startRound(MAX);
  }

  private void startRound(double nextCpuShare) {
    share = nextCpuShare;
    delaySumNanos = 0;
    resolutionNanos = RESOLUTION_NANOS_MAX;
    samples = 0;
  }
}
