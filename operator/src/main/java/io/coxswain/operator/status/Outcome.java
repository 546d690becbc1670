package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.Optional;

/// The result of executing a decision.
public sealed interface Outcome {
  /// The decision had no step.
  record Idle() implements Outcome {}

  /// The step succeeded.
  record Done() implements Outcome {}

  /// The step failed, or its result is unknown.
  record NotDone(String why) implements Outcome {}

  /// The initial members and image are to be recorded. The status write completes the step.
  record Latched(List<String> genesis, VersionStatus version) implements Outcome {
    public Latched {
      genesis = List.copyOf(genesis);
    }
  }

  /// A new target version is to be recorded. The status write completes the step.
  record VersionSet(VersionStatus version) implements Outcome {}

  /// A new heartbeat interval and election timeout apply, under a new epoch.
  record Retimed(long epoch, Timing timing) implements Outcome {}

  /// Why the step failed; empty if it succeeded or there was none.
  default Optional<String> failureReason() {
    return this instanceof NotDone(String why) ? Optional.of(why) : Optional.empty();
  }
}
