package io.coxswain.tools.standby;

import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.api.standby.SiteReport;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.tools.process.Worker;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Runs a [Replicator] and a [PairMonitor] continuously, and reports their results.
public final class ReplicatorLoop {
  /// The polling interval while the local cluster is a standby. Each poll costs a linearizable read
  /// in both clusters.
  private static final Duration STANDBY_POLL = Duration.ofMillis(100);

  private static final Duration PRIMARY_POLL = Duration.ofMillis(500);
  private static final Duration RETRY_MAX = Duration.ofSeconds(5);

  private final Replicator replicator;
  private final PairMonitor monitor;
  private final Worker worker = new Worker(this::step, RETRY_MAX);
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /// The start time of the last step that found the local cluster up to date.
  private volatile long caughtUpAtNanos = System.nanoTime();

  private volatile boolean caughtUp;

  public ReplicatorLoop(Replicator replicator, PairMonitor monitor) {
    this.replicator = replicator;
    this.monitor = monitor;
    registerGauge(
        "takeover_ready",
        "1 if the standby of this pair could take over now.",
        report -> report.hasTakeover() && report.getTakeover().getObstaclesCount() == 0 ? 1 : 0);
    registerGauge(
        "two_primaries",
        "1 if both clusters accept writes, and a person has to choose one.",
        report -> report.getTakeover().getState() == PairState.TWO_PRIMARIES ? 1 : 0);
    registerGauge(
        "lag_seconds",
        "Age of the newest moment for which the standby is known to have all of its primary's"
            + " writes.",
        ReplicatorReport::getLagSeconds);
    registerGauge(
        "must_fence",
        "1 if this cluster was promoted by force, and the previous primary is not fenced yet.",
        report -> report.getLocal().getState().getPromotion().getMustFence() ? 1 : 0);
    registerGauge(
        "certificate_expires_timestamp_seconds",
        "Earliest expiry of the client certificates with which the sites call each other.",
        report ->
            Stream.of(report.getSite(), report.getRemote().getSite())
                .mapToDouble(SiteReport::getCertificateExpirySeconds)
                .filter(seconds -> seconds != 0)
                .min()
                .orElse(Double.POSITIVE_INFINITY));
  }

  private void registerGauge(String name, String help, ToDoubleFunction<ReplicatorReport> value) {
    Gauge.builder("coxswain_standby_" + name, () -> value.applyAsDouble(report()))
        .description(help)
        .register(registry);
  }

  /// @param fatal called when an error terminates the loop
  public void start(Thread.UncaughtExceptionHandler fatal) {
    worker.start(new CountDownLatch(1), fatal);
    new Worker(monitor::step, PairMonitor.INTERVAL).start(new CountDownLatch(1), fatal);
  }

  private Duration step() throws IOException {
    long began = System.nanoTime();
    Replicator.Progress progress = Replicator.Progress.BEHIND;
    try {
      progress = replicator.step();
    } finally {
      // A local primary has all writes, so it counts as caught up even if the step failed.
      if (progress == Replicator.Progress.CURRENT || isPrimary(replicator.status())) {
        caughtUpAtNanos = began;
        caughtUp = true;
      }
    }
    if (progress == Replicator.Progress.BEHIND) {
      return Duration.ZERO;
    }
    return isPrimary(replicator.status()) ? PRIMARY_POLL : STANDBY_POLL;
  }

  private static boolean isPrimary(StandbyStatus status) {
    return status.getIncarnation() != 0 && status.getState().getRole() == StandbyState.Role.PRIMARY;
  }

  public ReplicatorReport report() {
    StandbyStatus status = replicator.status();
    ReplicatorReport.Builder report =
        monitor.report().toBuilder().setCaughtUp(caughtUp || isPrimary(status));
    if (status.getRevision() != 0) {
      report.setLocal(status);
    }
    if (!isPrimary(status)) {
      report.setLagSeconds((System.nanoTime() - caughtUpAtNanos) / 1e9);
    }
    worker.problem().ifPresent(problem -> report.setProblem(problem.getMessage()));
    return report.build();
  }

  /// Returns the metrics in the Prometheus text format.
  public String metrics() {
    return registry.scrape();
  }
}
