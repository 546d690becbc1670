package io.coxswain.server.cluster.tuning;

import static io.coxswain.server.base.metrics.PeerMetric.*;
import static io.coxswain.server.base.metrics.TimingMetric.*;

import io.coxswain.api.telemetry.Campaign;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.diagnosis.Cause;
import io.coxswain.diagnosis.Findings;
import io.coxswain.raft.MemberId;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.cluster.timing.CampaignLog;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// Telemetry and findings as metrics.
public final class TuningMetrics {
  private TuningMetrics() {}

  /// Registers the metrics, which are computed on each scrape.
  public static void bind(Metrics metrics, long memberId, Tuner tuner, CampaignLog campaigns) {
    metrics.registerCallback(
        TIMING_TARGET, () -> tuner.assessment().getTarget().getElectionMillis() / 1e3);
    metrics.registerCallback(
        UNFIT, () -> tuner.assessment().getUnfitIdsList().contains(memberId) ? 1 : 0);
    for (Cause cause : Cause.values()) {
      metrics.registerCallback(
          FINDING,
          () ->
              tuner.assessment().getFindingsList().stream()
                  .filter(finding -> finding.getCause().equals(cause.label()))
                  .mapToDouble(TuningMetrics::severity)
                  .sum(),
          cause.label());
    }
    metrics.registerMultiCallback(
        CULPRIT,
        () ->
            Findings.of(tuner.assessment()).stream()
                .collect(
                    Collectors.toMap(
                        finding -> List.of(finding.getCause(), finding.getCulprit()),
                        TuningMetrics::severity,
                        Math::max)));
    for (Campaign.Trigger trigger :
        EnumSet.complementOf(EnumSet.of(Campaign.Trigger.UNRECOGNIZED))) {
      metrics.registerCallback(
          CAMPAIGNS,
          () -> (double) campaigns.count(trigger),
          trigger.name().toLowerCase(Locale.ROOT));
    }
    bind(metrics, tuner::telemetry);
  }

  private static double severity(Finding finding) {
    return finding.getHarmful() ? 2 : 1;
  }

  private static void bind(Metrics metrics, Supplier<Telemetry> own) {
    metrics.registerCallback(TIMER_SHARE, () -> own.get().getTimerShare());
    metrics.registerCallback(THROTTLED, () -> own.get().getHost().getThrottledShare());
    metrics.registerCallback(RUN_QUEUE, () -> own.get().getHost().getRunQueueShare());
    metrics.registerCallback(STEAL, () -> own.get().getHost().getStealShare());
    metrics.registerCallback(PRESSURE, () -> own.get().getHost().getCpuPressure(), "cpu");
    metrics.registerCallback(PRESSURE, () -> own.get().getHost().getIoPressure(), "io");
    metrics.registerCallback(PRESSURE, () -> own.get().getHost().getMemoryPressure(), "memory");
    metrics.registerCallback(
        QUEUE_AGE, () -> own.get().getQueues().getConsensusMillis() / 1e3, "consensus");
    metrics.registerCallback(
        QUEUE_AGE, () -> own.get().getQueues().getApplyMillis() / 1e3, "apply");
    metrics.registerCallback(
        QUEUE_AGE, () -> own.get().getQueues().getWriteMillis() / 1e3, "write");

    metrics.registerMultiCallback(
        DISTANCE,
        () ->
            secondsByPeer(
                own.get(), LinkTelemetry::hasRoundTripMillis, LinkTelemetry::getRoundTripMillis));
    metrics.registerMultiCallback(
        TCP_ROUND_TRIP,
        () -> secondsByPeer(own.get(), _ -> true, LinkTelemetry::getTcpRoundTripMillis));
    metrics.registerMultiCallback(
        CLOCK_OFFSET,
        () ->
            secondsByPeer(
                own.get(),
                LinkTelemetry::hasClockOffset,
                link -> link.getClockOffset().getMillis()));
  }

  private static Map<List<String>, Double> secondsByPeer(
      Telemetry own, Predicate<LinkTelemetry> measured, ToDoubleFunction<LinkTelemetry> millis) {
    return own.getLinksList().stream()
        .filter(measured)
        .collect(
            Collectors.toMap(
                link -> List.of(MemberId.format(link.getMemberId())),
                link -> millis.applyAsDouble(link) / 1e3));
  }
}
