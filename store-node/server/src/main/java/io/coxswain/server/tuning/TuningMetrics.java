package io.coxswain.server.tuning;

import io.coxswain.api.telemetry.Campaign;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.diagnosis.Cause;
import io.coxswain.diagnosis.Findings;
import io.coxswain.raft.MemberId;
import io.coxswain.server.metrics.Metric;
import io.coxswain.server.metrics.Metrics;
import io.coxswain.server.timing.CampaignLog;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Telemetry and findings as metrics.
public final class TuningMetrics {
  private static final double MILLIS_PER_SECOND = 1e3;

  private TuningMetrics() {}

  /// Registers the metrics, which are computed on each scrape.
  public static void bind(Metrics metrics, long memberId, Tuner tuner, CampaignLog campaigns) {
    metrics.compute(
        Metric.TIMING_TARGET,
        () -> tuner.assessment().getTarget().getElectionMillis() / MILLIS_PER_SECOND);
    metrics.compute(
        Metric.UNFIT, () -> tuner.assessment().getUnfitIdsList().contains(memberId) ? 1 : 0);
    for (Cause cause : Cause.values()) {
      metrics.compute(
          Metric.FINDING,
          () ->
              tuner.assessment().getFindingsList().stream()
                  .filter(finding -> finding.getCause().equals(cause.word()))
                  .mapToDouble(TuningMetrics::severity)
                  .sum(),
          cause.word());
    }
    metrics.computeEach(
        Metric.CULPRIT,
        () ->
            Findings.of(tuner.assessment()).stream()
                .collect(
                    Collectors.toMap(
                        finding -> List.of(finding.getCause(), finding.getCulprit()),
                        TuningMetrics::severity,
                        Math::max)));
    for (Campaign.Trigger trigger :
        EnumSet.complementOf(EnumSet.of(Campaign.Trigger.UNRECOGNIZED))) {
      metrics.compute(
          Metric.CAMPAIGNS,
          () -> (double) campaigns.count(trigger),
          trigger.name().toLowerCase(Locale.ROOT));
    }
    bind(metrics, tuner::telemetry);
  }

  private static double severity(Finding finding) {
    return finding.getHarmful() ? 2 : 1;
  }

  private static void bind(Metrics metrics, Supplier<Telemetry> own) {
    metrics.compute(Metric.TIMER_SHARE, () -> own.get().getTimerShare());
    metrics.compute(Metric.THROTTLED, () -> own.get().getHost().getThrottledShare());
    metrics.compute(Metric.RUN_QUEUE, () -> own.get().getHost().getRunQueueShare());
    metrics.compute(Metric.STEAL, () -> own.get().getHost().getStealShare());
    metrics.compute(Metric.PRESSURE, () -> own.get().getHost().getCpuPressure(), "cpu");
    metrics.compute(Metric.PRESSURE, () -> own.get().getHost().getIoPressure(), "io");
    metrics.compute(Metric.PRESSURE, () -> own.get().getHost().getMemoryPressure(), "memory");
    metrics.compute(
        Metric.QUEUE_AGE,
        () -> own.get().getQueues().getConsensusMillis() / MILLIS_PER_SECOND,
        "consensus");
    metrics.compute(
        Metric.QUEUE_AGE,
        () -> own.get().getQueues().getApplyMillis() / MILLIS_PER_SECOND,
        "apply");
    metrics.compute(
        Metric.QUEUE_AGE,
        () -> own.get().getQueues().getWriteMillis() / MILLIS_PER_SECOND,
        "write");

    metrics.computeEach(
        Metric.DISTANCE,
        () ->
            own.get().getLinksList().stream()
                .filter(LinkTelemetry::hasRoundTripMillis)
                .collect(
                    Collectors.toMap(
                        link -> List.of(MemberId.format(link.getMemberId())),
                        link -> link.getRoundTripMillis() / MILLIS_PER_SECOND)));
    metrics.computeEach(
        Metric.TCP_ROUND_TRIP,
        () ->
            own.get().getLinksList().stream()
                .collect(
                    Collectors.toMap(
                        link -> List.of(MemberId.format(link.getMemberId())),
                        link -> link.getTcpRoundTripMillis() / MILLIS_PER_SECOND)));
  }
}
