package io.coxswain.operator.plan;

import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import java.time.Duration;
import java.util.Optional;

/// Reports an import from etcd as in progress until clients have been switched over to this
/// cluster.
final class AwaitSwitch implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(5);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return Optional.of(situation.view())
        .filter(Imports::isImporting)
        .map(view -> new Decision.Wait(Reason.IMPORTING, Imports.describe(view), RECHECK));
  }
}
