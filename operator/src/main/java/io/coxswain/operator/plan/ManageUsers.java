package io.coxswain.operator.plan;

import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.certificate.RevocationProgress;
import io.coxswain.operator.certificate.Revocations;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.user.ProvidedPasswords;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Creates, updates and deletes store users to match the spec, one at a time.
final class ManageUsers implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(1);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    // Do not apply the spec's users if the cluster gets its users from elsewhere: from the source
    // etcd of an import, from the primary of a standby, or from the owner site.
    Optional<UserPlan> plan =
        Imports.isImporting(view) || Revocations.areUsersManagedElsewhere(view)
            ? Optional.empty()
            : UserPlan.of(view);
    List<Step.ChangeUsers> ready = new ArrayList<>();
    List<Decision> held = new ArrayList<>();
    for (UserPlan.Task task : plan.map(UserPlan::tasks).orElse(List.of())) {
      awaitRevocation(view, task)
          .ifPresentOrElse(held::add, () -> ready.add(new Step.ChangeUsers(task)));
    }
    return ready.stream()
        .min(Comparator.comparing(step -> Refusals.isBackingOff(view, step)))
        .<Decision>map(step -> new Decision.Act(step, Reason.CHANGING_USERS, step.task().text()))
        .or(() -> held.stream().findFirst())
        .or(() -> plan.flatMap(found -> checkBlocked(view, found)));
  }

  /// Holds back a task that would create a user while a member accepts a revoked certificate with
  /// that name. A task that only recreates the user with another login method gives no new access.
  private static Optional<Decision> awaitRevocation(ClusterView view, UserPlan.Task task) {
    return task.user()
        .filter(user -> !task.changes().contains(new AuthChange.DeleteUser(user)))
        .filter(user ->
            task.changes().stream()
                .anyMatch(change ->
                    change instanceof AuthChange.AddUser(String added, var _)
                        && added.equals(user)))
        .flatMap(user ->
            RevocationProgress.ofUserName(view, user)
                .map(obstacle -> {
                  String message =
                      "user %s is created once the members reject the revoked certificates with its name: %s"
                          .formatted(user, obstacle.message());
                  return obstacle.needsUser()
                      ? new Decision.Blocked(Reason.REVOCATION_NOT_ENFORCED, message)
                      : new Decision.Wait(Reason.CHANGING_USERS, message, RECHECK);
                }));
  }

  private static Optional<Decision> checkBlocked(ClusterView view, UserPlan plan) {
    List<String> unusable = ProvidedPasswords.problems(view);
    String notice = RequiredAuth.notice(view);
    if (!unusable.isEmpty()) {
      return Optional.of(
          new Decision.Blocked(
              Reason.PASSWORD_SECRET_UNUSABLE, notice + String.join("; ", unusable)));
    }
    if (!plan.awaited().isEmpty()) {
      return Optional.of(
          new Decision.Wait(
              Reason.CHANGING_USERS,
              notice + "user setup is waiting for " + String.join(", ", plan.awaited()),
              RECHECK));
    }
    return plan.taken().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Decision.Blocked(
                Reason.USER_EXISTS,
                notice
                    + "these users already exist and were not created by the operator: %s. Delete them (etcdctl user delete NAME), or choose other names in spec.auth.users"
                        .formatted(String.join(", ", plan.taken()))));
  }
}
