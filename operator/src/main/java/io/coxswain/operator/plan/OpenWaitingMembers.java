package io.coxswain.operator.plan;

import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// Opens members that started while authentication was required, if the spec has stopped asking for
/// it before it was ever on. Such a member rejects applications until it applies an `AuthDisable`.
final class OpenWaitingMembers implements Rule {
  private static final UserPlan.Task TASK =
      new UserPlan.Task(
          Optional.empty(),
          "telling the members that authentication stays off",
          List.of(new AuthChange.Enable(false)),
          false);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    // A member that is not ready may not receive the entry.
    boolean waiting =
        view.pods().keySet().stream()
            .filter(view::isReady)
            .flatMap(pod -> view.report(pod).stream())
            .anyMatch(MemberReport::awaitingAuth);
    boolean staysOff =
        view.confirmedAuth().filter(store -> !store.summary().enabled()).isPresent()
            && !view.spec().wantsAuthOn()
            && !RequiredAuth.isRequired(view);
    return waiting && staysOff && RequiredAuth.isDecidedHere(view) && !Imports.isImporting(view)
        ? Optional.of(
            new Decision.Act(new Step.ChangeUsers(TASK), Reason.CHANGING_USERS, TASK.text()))
        : Optional.empty();
  }
}
