package io.coxswain.operator.plan;

import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.tenant.TenantPlan;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/// Sets, changes and removes tenant limits to match the spec, one tenant at a time. This rule runs
/// after all repairs and updates, so it never delays them. It returns no decision while the cluster
/// does not support limits yet; the `SpecAccepted` condition explains why.
final class ManageLimits implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    if (view.confirmedLeader().isEmpty()
        || Standbys.rejectsWrites(view)
        || !SiteOwner.isThisSite(view)
        || TenantPlan.postponementReason(view).isPresent()) {
      return Optional.empty();
    }
    Optional<TenantPlan> plan = TenantPlan.of(view);
    if (plan.isEmpty() && TenantPlan.specHasLimits(view)) {
      return Optional.of(
          new Decision.Wait(
              Reason.WAITING_FOR_STORE,
              "the limits are unknown because the leader did not list its tenants and users",
              RECHECK));
    }
    return plan.stream()
        .flatMap(found -> found.changes().stream())
        .map(Step.ChangeLimits::new)
        .min(Comparator.comparing(step -> Refusals.isBackingOff(view, step)))
        .<Decision>map(step ->
            new Decision.Act(step, Reason.CHANGING_LIMITS, TenantPlan.describe(step.change())))
        .or(() ->
            plan.flatMap(TenantPlan::describeConflicts)
                .map(problem -> new Decision.Blocked(Reason.LIMITS_CONFLICT, problem)));
  }
}
