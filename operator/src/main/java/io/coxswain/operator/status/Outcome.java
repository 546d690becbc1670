package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.Optional;

/// What came of a decision.
public sealed interface Outcome {
  /// There was nothing to do.
  record Idle() implements Outcome {}

  /// It was done.
  record Done() implements Outcome {}

  /// It was not done, or nobody knows whether it was.
  record NotDone(String why) implements Outcome {}

  /// The birth was latched: this status write is the act.
  record Latched(List<String> genesis, VersionStatus version) implements Outcome {
    public Latched {
      genesis = List.copyOf(genesis);
    }
  }

  /// All members are to run another version: this status write is the act.
  record VersionSet(VersionStatus version) implements Outcome {}

  /// New timing is in force under a new epoch.
  record Retimed(long epoch, Timing timing) implements Outcome {}

  /// Why it was not done; empty: it was, or there was nothing to do.
  default Optional<String> refusal() {
    return this instanceof NotDone(String why) ? Optional.of(why) : Optional.empty();
  }
}
