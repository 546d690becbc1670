package io.coxswain.tools.agent;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.archive.Times;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.function.ToLongFunction;

/// The agent's Prometheus metrics. Timestamps are 0 while no backup exists, so that an alert on
/// their age also fires in that case.
public final class AgentMetrics {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Agent agent;

  public AgentMetrics(Agent agent, Policy policy) {
    this.agent = agent;
    registerGauge(
        "restorable_until_timestamp_seconds",
        "Unix time before which all writes can be restored.",
        report -> report.getRestorableUntil().getSeconds());
    registerGauge(
        "last_snapshot_timestamp_seconds",
        "Unix time at which the newest verified snapshot started.",
        report -> newestBackup(report).getBeganAt().getSeconds());
    registerGauge(
        "next_snapshot_timestamp_seconds",
        "Unix time at which the next snapshot is or was due.",
        report ->
            policy
                .schedule()
                .after(Times.toInstant(newestBackup(report).getBeganAt()))
                .getEpochSecond());
    registerGauge(
        "chain_verified_timestamp_seconds",
        "Unix time at which the newest snapshot and the Raft log after it last replayed to the"
            + " cluster's hash.",
        report -> report.getChainVerifiedAt().getSeconds());
    registerGauge(
        "last_snapshot_bytes",
        "Size of the newest verified snapshot in the object store.",
        report -> newestBackup(report).getStoredBytes());
    registerGauge(
        "snapshots",
        "Number of verified snapshots in the object store.",
        AgentReport::getBackupsCount);
    registerGauge(
        "shipping", "1 if archiving of the Raft log is enabled.", _ -> policy.shipsLog() ? 1 : 0);
    registerGauge("paused", "1 if backups are paused.", _ -> policy.paused() ? 1 : 0);
    FunctionCounter.builder("coxswain_backup_failures", agent, Agent::failureCount)
        .description("Failed attempts to read, upload or verify backup data.")
        .register(registry);
  }

  private static Manifest newestBackup(AgentReport report) {
    return report.getBackupsCount() == 0
        ? Manifest.getDefaultInstance()
        : report.getBackupsList().getLast();
  }

  private void registerGauge(String name, String help, ToLongFunction<AgentReport> value) {
    Gauge.builder("coxswain_backup_" + name, () -> value.applyAsLong(agent.report()))
        .description(help)
        .register(registry);
  }

  public String scrape() {
    return registry.scrape();
  }
}
