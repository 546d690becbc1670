package io.coxswain.server.metrics;

import java.util.List;

/// The metric families that report a damaged state store.
public enum DamageMetric implements MetricFamily {
  DAMAGED_SNAPSHOTS(
      MetricType.COUNTER,
      "coxswain_damaged_snapshots_total",
      "Snapshots from this member that were rejected as corrupt and are also corrupt"
          + " locally. If it is above 0, replace the member."),
  STATE_DAMAGED(
      MetricType.GAUGE,
      "coxswain_state_damaged",
      "1 while this member runs with a damaged state store, otherwise 0.");

  private final MetricType type;
  private final String familyName;
  private final String help;

  DamageMetric(MetricType type, String familyName, String help) {
    this.type = type;
    this.familyName = familyName;
    this.help = help;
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
    return List.of();
  }
}
