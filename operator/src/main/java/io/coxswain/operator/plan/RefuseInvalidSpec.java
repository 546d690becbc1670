package io.coxswain.operator.plan;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import java.util.List;
import java.util.Optional;

/// Blocks all changes while the spec is invalid, because acting on only its valid part could do
/// harm.
final class RefuseInvalidSpec implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    List<String> problems = situation.view().specProblems();
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Decision.Blocked(
                Reason.SPEC_INVALID,
                "the spec is invalid, and nothing is changed until it is fixed: "
                    + String.join("; ", problems)));
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
