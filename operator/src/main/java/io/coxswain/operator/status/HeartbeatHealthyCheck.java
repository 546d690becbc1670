package io.coxswain.operator.status;

import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tuning;
import java.util.List;
import java.util.Optional;

/// `HeartbeatHealthy`: do heartbeats arrive in time? If not, it names the cause from the members'
/// diagnosis.
final class HeartbeatHealthyCheck implements ConditionCheck {
  @Override
  public String type() {
    return "HeartbeatHealthy";
  }

  @Override
  public Finding check(StatusInput input) {
    Optional<MemberReport> source = Timings.sourceReport(input.view());
    Optional<Tuning> tuning = source.flatMap(MemberReport::tuning);
    List<Tuning.Finding> findings = new PartialFailures(input.view()).mergeWithDiagnosis(tuning);
    if (!findings.isEmpty() && findings.getFirst().harmful()) {
      Tuning.Finding worst = findings.getFirst();
      return Finding.ofFalse(
          Reason.ofFinding(worst.cause()),
          "since %s: %s%s"
              .formatted(
                  Operations.timestamp(worst.since()),
                  worst.message(),
                  PartialFailures.describe(". Also: ", findings.subList(1, findings.size()))));
    }
    if (input.view().confirmedLeader().isEmpty()) {
      return Finding.unknown(
          Reason.NOT_MEASURED,
          "heartbeats cannot be assessed because there is no confirmed leader");
    }
    return tuning.filter(Tuning::complete).isPresent()
        ? Finding.ofTrue(
            Reason.HEARTBEATS_IN_TIME,
            "the heartbeat interval and election timeout (%s) fit the measured latencies%s"
                .formatted(
                    source.orElseThrow().timing().toMillis(),
                    PartialFailures.describe("; see status.timing.findings for ", findings)))
        : Finding.unknown(
            Reason.NOT_MEASURED, "not every voter has reported enough measurements yet");
  }
}
