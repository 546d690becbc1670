package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

/// The metric families that report a sick member or a damaged state store.
public enum HealthMetric implements MetricFamily {
  DAMAGED_SNAPSHOTS(
      COUNTER,
      "coxswain_damaged_snapshots_total",
      "Snapshots from this member that were rejected as corrupt and are also corrupt"
          + " locally. If it is above 0, replace the member."),
  STATE_DAMAGED(
      GAUGE,
      "coxswain_state_damaged",
      "1 while this member runs with a damaged state store, otherwise 0."),
  SICK(
      GAUGE,
      "coxswain_sick",
      "1 while this member is cut off or starved, or does not receive, persist or apply the entries"
          + " that the others commit, otherwise 0."),
  FINDING(
      GAUGE,
      "coxswain_health_finding",
      "1 while this member knows of a member or link with this fault, otherwise 0.",
      "cause");

  private final Spec spec;

  HealthMetric(MetricType type, String name, String help, String... labels) {
    this.spec = new Spec(type, name, help, labels);
  }

  @Override
  public Spec spec() {
    return spec;
  }
}
