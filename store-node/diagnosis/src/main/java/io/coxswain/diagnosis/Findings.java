package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.tempo.Profile;
import io.coxswain.tempo.Timing;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds the findings of one round to an assessment.
///
/// @param timing the timing in force
/// @param elapsedMillis the time since the previous round
/// @param unixMillis the wall-clock time, which only dates the findings
record Findings(
    ClusterTelemetry cluster, Timing timing, Profile profile, long elapsedMillis, long unixMillis) {
  /// A finding lasts until its measurement is below this share of the limit.
  private static final double LASTING_SCALE = 0.8;

  /// @param next has the policy, the target, the epoch, and the voters that are excluded or ineligible
  void addTo(Assessment.Builder next, Assessment before) {
    Diagnosis diagnosis = new Diagnosis(cluster, next.build());
    long heartbeat = Math.min(timing.heartbeatMillis(), next.getTarget().getHeartbeatMillis());
    Map<Cause, Finding> beyond =
        diagnosis.findings(new Limits(heartbeat, timing.electionMillis(), profile, 1));
    Map<Cause, Finding> near =
        before.getFindingsCount() == 0
            ? beyond
            : diagnosis.findings(
                new Limits(heartbeat, timing.electionMillis(), profile, LASTING_SCALE));
    Debounce debounce = new Debounce(before, next, elapsedMillis, unixMillis);
    for (Cause cause : Cause.values()) {
      debounce.track(
          cause,
          Optional.ofNullable(beyond.get(cause)),
          Optional.ofNullable(near.getOrDefault(cause, beyond.get(cause))));
    }
    List<Finding> byHarm =
        next.getFindingsList().stream()
            .sorted(Comparator.comparing(finding -> !finding.getHarmful()))
            .toList();
    next.clearFindings().addAllFindings(byHarm);
  }
}
