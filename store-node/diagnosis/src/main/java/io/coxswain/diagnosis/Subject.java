package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Finding;
import java.util.Arrays;
import java.util.Optional;

/// What identifies a finding from one round to the next: a cause on one member or link.
record Subject(Cause cause, String culprit) {
  /// Empty if a newer leader reported a cause that this member does not know.
  static Optional<Subject> of(Finding finding) {
    return Arrays.stream(Cause.values())
        .filter(cause -> cause.word().equals(finding.getCause()))
        .findFirst()
        .map(cause -> new Subject(cause, finding.getCulprit()));
  }

  boolean matches(Finding finding) {
    return finding.getCause().equals(cause.word()) && finding.getCulprit().equals(culprit);
  }
}
