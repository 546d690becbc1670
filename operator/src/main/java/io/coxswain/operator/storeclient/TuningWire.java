package io.coxswain.operator.storeclient;

import io.coxswain.api.admin.SetTimingPolicyRequest;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.api.telemetry.TimingProposal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts assessments from their protocol messages. Text and lists are truncated to the CRD's
/// limits, because the API server would otherwise reject the whole status.
final class TuningWire {
  private static final int LABEL_MAX = 64;
  private static final int CULPRIT_MAX = 140;
  private static final int REASON_MAX = 512;
  private static final int MESSAGE_MAX = 1024;

  private TuningWire() {}

  static Tuning toTuning(Assessment wire) {
    TimingPolicy policy = wire.getPolicy();
    return new Tuning(
        new Tuning.Policy(
            policy.getAutomatic(),
            policy.getFast(),
            policy.getMinHeartbeatMillis(),
            policy.getMaxElectionMillis()),
        proposal(wire.getTarget()),
        proposal(wire.getChange()),
        wire.hasSettlesInMillis()
            ? Optional.of(Duration.ofMillis(wire.getSettlesInMillis()))
            : Optional.empty(),
        findings(wire),
        wire.getLeftOutIdsList().stream().map(MemberId::new).toList(),
        wire.getUnfitIdsList().stream().map(MemberId::new).toList(),
        wire.getComplete());
  }

  static SetTimingPolicyRequest toRequest(Tuning.Policy policy) {
    return SetTimingPolicyRequest.newBuilder()
        .setPolicy(
            TimingPolicy.newBuilder()
                .setAutomatic(policy.automatic())
                .setFast(policy.fast())
                .setMinHeartbeatMillis(policy.minHeartbeatMillis())
                .setMaxElectionMillis(policy.maxElectionMillis()))
        .build();
  }

  private static Optional<Tuning.Proposal> proposal(TimingProposal wire) {
    return wire.getElectionMillis() <= 0
        ? Optional.empty()
        : Optional.of(
            new Tuning.Proposal(
                (int) wire.getHeartbeatMillis(),
                (int) wire.getElectionMillis(),
                Wire.truncate(wire.getBinding(), LABEL_MAX),
                Wire.truncate(wire.getReason(), REASON_MAX),
                wire.getEpoch()));
  }

  /// Converts the findings, harmful ones first. If there are too many, the worst finding of each
  /// cause is kept.
  private static List<Tuning.Finding> findings(Assessment wire) {
    return Stream.concat(wire.getFindingsList().stream(), wire.getFurtherFindingsList().stream())
        .limit(Tuning.FINDINGS_MAX)
        .sorted(Comparator.comparing(finding -> !finding.getHarmful()))
        .map(TuningWire::finding)
        .toList();
  }

  static Tuning.Finding finding(Finding wire) {
    return new Tuning.Finding(
        Wire.truncate(wire.getCause(), LABEL_MAX),
        Wire.truncate(wire.getCulprit(), CULPRIT_MAX),
        wire.getHarmful(),
        Instant.ofEpochMilli(wire.getSinceUnixMillis()),
        Wire.truncate(
            "%s. Action taken: %s. Remedy: %s"
                .formatted(wire.getEvidence(), wire.getAction(), wire.getRemedy()),
            MESSAGE_MAX));
  }
}
