package io.coxswain.operator.plan;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import java.util.Optional;

/// Blocks all changes while `spec.paused` is set.
final class StopWhilePaused implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return situation.view().spec().changesStopped()
        ? Optional.of(
            new Decision.Blocked(
                Reason.CHANGES_PAUSED,
                "spec.paused is true; set spec.paused to false to resume reconciliation"))
        : Optional.empty();
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
