package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.Health;
import io.coxswain.diagnosis.health.HealthCause;
import io.coxswain.server.base.metrics.HealthMetric;
import io.coxswain.server.base.metrics.Metrics;
import java.util.function.Supplier;

/// Exports this member's health as metrics.
public final class HealthMetrics {

  private HealthMetrics() {}

  /// Registers the health metrics. Their values are computed at each scrape.
  public static void bind(Metrics metrics, Supplier<Health> health) {
    metrics.registerCallback(
        HealthMetric.SICK, () -> health.get().getSickness() == Health.Sickness.NONE ? 0 : 1);
    for (HealthCause cause : HealthCause.values()) {
      metrics.registerCallback(
          HealthMetric.FINDING, () -> hasFinding(health.get(), cause) ? 1 : 0, cause.label());
    }
  }

  private static boolean hasFinding(Health health, HealthCause cause) {
    return health.getFindingsList().stream()
        .anyMatch(finding -> finding.getCause().equals(cause.label()));
  }
}
