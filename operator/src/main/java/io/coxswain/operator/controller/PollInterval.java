package io.coxswain.operator.controller;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// How often the members of a ready cluster are polled for their timing and findings. Spec changes, pod changes, new leaders and lost
/// members trigger a reconcile at once.
final class PollInterval {
  static final Duration USUAL = Duration.ofSeconds(10);

  /// The target poll rate across all clusters. A poll costs a few milliseconds of CPU, so without a
  /// limit, the polls of a large fleet would delay reconciles that have work to do.
  private static final int POLLS_PER_SECOND = 30;

  /// The maximum fraction by which an interval is randomly shortened. Without jitter, clusters that
  /// were reconciled together, as after a restart, would always be polled in bursts.
  private static final double JITTER = 0.2;

  private PollInterval() {}

  /// @param clusters the number of clusters that the operator manages
  static Duration forClusterCount(int clusters, RandomGenerator random) {
    long millis = Math.max(USUAL.toMillis(), 1000L * clusters / POLLS_PER_SECOND);
    return Duration.ofMillis(Math.round(millis * (1 - random.nextDouble(JITTER))));
  }
}
