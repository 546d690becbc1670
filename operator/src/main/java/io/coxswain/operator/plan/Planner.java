package io.coxswain.operator.plan;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.TaskStatusUpdate;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.plan.membership.FinishRemoval;
import io.coxswain.operator.plan.membership.KeepAPodForEveryMember;
import io.coxswain.operator.plan.membership.RecoverQuorum;
import io.coxswain.operator.plan.membership.RemoveDifferingMember;
import io.coxswain.operator.plan.membership.ReplaceLostMember;
import io.coxswain.operator.plan.membership.ScaleByOne;
import io.coxswain.operator.plan.membership.TendLearner;
import io.coxswain.operator.plan.rollout.ChangePeerUrls;
import io.coxswain.operator.plan.rollout.NewerFormatGuard;
import io.coxswain.operator.plan.rollout.RaiseFeatureLevel;
import io.coxswain.operator.plan.rollout.RefuseOutdatedBootstrap;
import io.coxswain.operator.plan.rollout.RollByOne;
import io.coxswain.operator.plan.rollout.UpdateWhileHibernated;
import io.coxswain.operator.plan.volume.CheckOrigin;
import io.coxswain.operator.plan.volume.EndIsolation;
import io.coxswain.operator.plan.volume.GrowVolumes;
import io.coxswain.operator.plan.volume.MigrateVolumes;
import io.coxswain.operator.plan.volume.RenewClaimTemplate;
import io.coxswain.operator.plan.volume.TerminatingVolumeGuard;
import io.coxswain.operator.site.PublishPeerUrls;
import io.coxswain.operator.site.RegisterSite;
import io.coxswain.operator.site.StopAtSiteConflict;
import io.coxswain.operator.site.Turns;
import io.coxswain.operator.task.StoreTaskRule;
import io.coxswain.operator.task.SucceededTasks;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// Chooses the next step by evaluating the rules in priority order. Safety comes before progress,
/// and only one change is in flight at a time. The test model extends it to record the decisions.
public class Planner {
  static final List<Rule> RULES =
      List.of(
          new StopAtPrunedFields(),
          new StopWhilePaused(),
          new RefuseInvalidSpec(),
          new RefuseTakenNames(),
          new CheckOrigin(),
          new EndIsolation(),
          new StopAtAnotherCluster(),
          new StopAtSiteConflict(),
          new RefuseOutdatedBootstrap(),
          new RequireTransportChoice(),
          new UpdateWhileHibernated(),
          new Hibernate(),
          new AwaitBackupSearch(),
          new RestoreFirstMember(),
          new EnableAuthFirst(),
          new BootstrapCluster(),
          new RecoverQuorum(),
          new KeepAPodForEveryMember(),
          new RegisterSite(),
          new RemoveDifferingMember(),
          new RenewClaimTemplate(),
          new FinishRemoval(),
          new TendLearner(),
          new ReplaceLostMember(),
          new StoreTaskRule(),
          new SucceededTasks(),
          new TuneTiming(),
          new AwaitCertificates(),
          new ManageUsers(),
          new OpenWaitingMembers(),
          new ChangePeerUrls(),
          new PublishPeerUrls(),
          new GrowVolumes(),
          new RollByOne(),
          new MigrateVolumes(),
          new ScaleByOne(),
          new PlaceLeader(),
          new ConfigureSpace(),
          new RaiseFeatureLevel(),
          new AwaitSwitch(),
          new ManageLimits(),
          new ReportRefusedPlaintext(),
          new ReportInvalidBackupSpec());

  private final PlanSettings settings;

  public Planner(PlanSettings settings) {
    this.settings = settings;
  }

  /// Makes the decision for one reconcile.
  ///
  /// @param refused the objects that could not be applied
  public Decision decide(ClusterView view, RefusedObjects refused) {
    Decision decision = evaluateRules(Situation.of(view, settings, refused));
    // Report refused objects unless there is a step to take or another blocker to report.
    return decision instanceof Decision.Act || decision instanceof Decision.Blocked
        ? decision
        : refused.asDecision().orElse(decision);
  }

  /// The desired status of each unfinished StoreTask, given the decision for the same view.
  public List<TaskStatusUpdate> taskStatuses(
      ClusterView view, RefusedObjects refused, Decision decision) {
    if (view.tasks().orElse(List.of()).isEmpty()) {
      return List.of();
    }
    Situation situation = Situation.of(view, settings, refused);
    // A task's status shows only the waits that can delay the task: those of StoreTaskRule and of
    // the rules that stop later rules.
    Decision reported =
        RULES.stream()
            .filter(rule -> rule.stopsLaterRules() || rule instanceof StoreTaskRule)
            .flatMap(rule -> evaluateWithGuards(rule, situation).stream())
            .findFirst()
            .filter(result -> !(result instanceof Decision.Act))
            .orElse(decision);
    return StoreTaskRule.statuses(situation, reported);
  }

  private static Optional<Decision> evaluateWithGuards(Rule rule, Situation situation) {
    return rule.evaluate(situation)
        .map(decision ->
            decision instanceof Decision.Act act ? applyGuards(situation, act) : decision);
  }

  private static Decision evaluateRules(Situation situation) {
    Optional<Decision> hold = Optional.empty();
    boolean turnAwaited = false;
    for (Rule rule : RULES) {
      Optional<Decision> result = evaluateWithGuards(rule, situation);
      if (result.isEmpty()) {
        continue;
      }
      if (result.get() instanceof Decision.Act || rule.stopsLaterRules()) {
        return result.get();
      }
      turnAwaited |= result.get().conditionReason() == Reason.WAITING_FOR_TURN;
      // A decision that needs the user takes precedence over a wait.
      boolean takesPrecedence =
          result.get() instanceof Decision.Blocked
              && hold.filter(Decision.Blocked.class::isInstance).isEmpty();
      hold = takesPrecedence ? result : hold.or(() -> result);
    }
    Optional<Decision> turn = Turns.planWhenIdle(situation, turnAwaited);
    return turn.filter(Decision.Act.class::isInstance)
        .orElse(hold.or(() -> turn).orElseGet(() -> idleDecision(situation.view())));
  }

  /// Returns `act` if its step may run now. Otherwise returns the decision for the first obstacle:
  /// an object that the API server refused, a guard, a wait for this site's turn, or the step's
  /// backoff.
  private static Decision applyGuards(Situation situation, Decision.Act act) {
    return situation.refused().blocks(situation, act.step())
        ? situation.refused().asDecision().orElse(act)
        : TerminatingVolumeGuard.check(situation.view(), act)
            .or(() -> NewerFormatGuard.check(situation.view(), act))
            .or(() ->
                Refusals.isBackingOff(situation.view(), act.step())
                    ? Optional.empty()
                    : Turns.checkBeforeStep(situation, act))
            .orElseGet(() -> Refusals.applyBackoff(situation.view(), act));
  }

  private static Decision idleDecision(ClusterView view) {
    return new Decision.Converged(
        "%d of %d members, nothing to change"
            .formatted(view.membersByPod().size(), view.spec().wantedReplicas()));
  }
}
