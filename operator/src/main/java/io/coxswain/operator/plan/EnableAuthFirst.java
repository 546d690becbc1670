package io.coxswain.operator.plan;

import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Enables authentication with only the root user where it is required (see [RequiredAuth]). It does
/// so as soon as there is a leader, because the members serve no application until then.
final class EnableAuthFirst implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    // An import rejects writes until its switchover, and the operator authenticates only over TLS.
    boolean due =
        RequiredAuth.isRequired(view)
            && !Imports.isImporting(view)
            && view.pods().values().stream()
                .allMatch(pod -> pod.template().transport().acceptsTls());
    return view.confirmedAuth()
        .filter(store -> due && !store.summary().enabled())
        .map(store -> UserPlan.enableWithRootOnly(view, store))
        .map(task ->
            new Decision.Act(new Step.ChangeUsers(task), Reason.CHANGING_USERS, task.text()));
  }
}
