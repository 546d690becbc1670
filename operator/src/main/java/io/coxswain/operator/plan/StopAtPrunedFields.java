package io.coxswain.operator.plan;

import io.coxswain.operator.assess.PrunedFields;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import java.util.Optional;

/// Blocks all changes while an older CRD has pruned fields from the spec. Acting on such a spec
/// would undo the user's settings: a site would forget the other sites, and a standby would lose
/// its replicator.
final class StopAtPrunedFields implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return PrunedFields.describe(situation.view())
        .map(why -> new Decision.Blocked(Reason.FIELDS_PRUNED, why));
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
