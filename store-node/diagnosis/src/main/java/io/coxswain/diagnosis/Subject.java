package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Finding;
import java.util.Arrays;
import java.util.Optional;

/// The identity of a finding across rounds: a cause and the member or link that it concerns.
record Subject(Cause cause, String culprit) {
  /// Returns the subject of a finding, or empty if a leader of a newer release reported a cause
  /// that this member does not know.
  static Optional<Subject> of(Finding finding) {
    return Arrays.stream(Cause.values())
        .filter(cause -> cause.label().equals(finding.getCause()))
        .findFirst()
        .map(cause -> new Subject(cause, finding.getCulprit()));
  }

  boolean matches(Finding finding) {
    return finding.getCause().equals(cause.label()) && finding.getCulprit().equals(culprit);
  }
}
