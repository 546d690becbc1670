package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

/// The metric families of timeout tuning and of the delays that it measures.
public enum TimingMetric implements MetricFamily {
  TIMING_EPOCH(
      GAUGE,
      "coxswain_timing_epoch",
      "Current timing epoch: the version of the replicated heartbeat interval and"
          + " election timeout."),
  TIMING_HEARTBEAT(GAUGE, "coxswain_timing_heartbeat_seconds", "Current heartbeat interval."),
  TIMING_ELECTION(GAUGE, "coxswain_timing_election_seconds", "Current election timeout."),
  QUORUM_CONTACT(
      GAUGE,
      "coxswain_quorum_contact_gap_seconds",
      "On the leader, the age of the newest message that a quorum has acknowledged. 0"
          + " on other members."),
  QUORUM_CONTACT_PEAK(
      GAUGE,
      "coxswain_quorum_contact_gap_peak_seconds",
      "Longest gap in the leader's contact with a quorum in the last hour."),
  PAUSE_P999(
      GAUGE,
      "coxswain_pause_p999_seconds",
      "Time-weighted 99.9th percentile of process pauses (GC, CPU throttling, a"
          + " frozen host) in the last hour."),
  PAUSE_MAX(GAUGE, "coxswain_pause_max_seconds", "Longest process pause in the last hour."),
  SYNC_P99(
      GAUGE,
      "coxswain_log_sync_p99_seconds",
      "99th percentile of WAL fsync duration in the last hour."),
  OLDEST_UNSYNCED(
      GAUGE,
      "coxswain_log_oldest_unsynced_seconds",
      "Age of the oldest entry that awaits fsync. It is the first sign of a hung disk."),
  TIMING_TARGET(
      GAUGE, "coxswain_timing_target_seconds", "Election timeout that timeout tuning recommends."),
  TIMER_SHARE(
      GAUGE,
      "coxswain_timer_used_ratio",
      "Fraction of the election timeout that elapses between heartbeats."),
  FINDING(
      GAUGE,
      "coxswain_finding",
      "Severity of a diagnosis finding: 2 is harmful, 1 is informational, 0 is absent.",
      "cause"),
  CULPRIT(
      GAUGE,
      "coxswain_finding_culprit",
      "Severity of each finding on a member or link: 2 is harmful, 1 is informational.",
      "cause",
      "culprit"),
  UNFIT(GAUGE, "coxswain_unfit", "1 while this member is ineligible to lead, otherwise 0."),
  CAMPAIGNS(COUNTER, "coxswain_campaigns_total", "Elections that this member started.", "trigger"),
  THROTTLED(
      GAUGE,
      "coxswain_cpu_throttled_ratio",
      "Fraction of CPU periods that were throttled in the last 30 s."),
  STEAL(
      GAUGE,
      "coxswain_cpu_steal_ratio",
      "Fraction of CPU time stolen by the hypervisor in the last 30 s."),
  RUN_QUEUE(GAUGE, "coxswain_cpu_wait_ratio", "Fraction of the last 30 s spent waiting for a CPU."),
  PRESSURE(
      GAUGE,
      "coxswain_pressure_ratio",
      "Fraction of time stalled on a resource (PSI, 10 s average).",
      "resource"),
  QUEUE_AGE(GAUGE, "coxswain_queue_age_seconds", "Age of the oldest item in a queue.", "queue");

  private final Spec spec;

  TimingMetric(MetricType type, String name, String help, String... labels) {
    this.spec = new Spec(type, name, help, labels);
  }

  @Override
  public Spec spec() {
    return spec;
  }
}
