package io.coxswain.server.base.metrics;

import com.google.common.collect.ImmutableList;
import java.util.List;

/// The metric families that report a sick member or a damaged state store.
public enum HealthMetric implements MetricFamily {
  DAMAGED_SNAPSHOTS(
      MetricType.COUNTER,
      "coxswain_damaged_snapshots_total",
      "Snapshots from this member that were rejected as corrupt and are also corrupt"
          + " locally. If it is above 0, replace the member."),
  STATE_DAMAGED(
      MetricType.GAUGE,
      "coxswain_state_damaged",
      "1 while this member runs with a damaged state store, otherwise 0."),
  SICK(
      MetricType.GAUGE,
      "coxswain_sick",
      "1 while this member is cut off, or does not receive, persist or apply the entries that the"
          + " others commit, otherwise 0."),
  FINDING(
      MetricType.GAUGE,
      "coxswain_health_finding",
      "1 while this member knows of a member or link with this fault, otherwise 0.",
      "cause");

  private final MetricType type;
  private final String familyName;
  private final String help;
  private final ImmutableList<String> labels;

  HealthMetric(MetricType type, String familyName, String help, String... labels) {
    this.type = type;
    this.familyName = familyName;
    this.help = help;
    this.labels = ImmutableList.copyOf(labels);
  }

  @Override
  public MetricType type() {
    return type;
  }

  @Override
  public String familyName() {
    return familyName;
  }

  @Override
  public String help() {
    return help;
  }

  @Override
  public List<String> labels() {
    return labels;
  }
}
