package io.coxswain.operator.plan;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.TaskAnswer;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.site.PublishPeerUrls;
import io.coxswain.operator.site.RegisterSite;
import io.coxswain.operator.site.StopAtSiteConflict;
import io.coxswain.operator.site.Turns;
import io.coxswain.operator.task.CarryOutTask;
import io.coxswain.operator.task.SucceededTasks;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// Chooses the next step by evaluating the rules in priority order. Safety comes before progress,
/// and only one change is in flight at a time.
public final class Planner {
  static final List<Rule> RULES =
      List.of(
          new StopAtPrunedFields(),
          new StopWhilePaused(),
          new RefuseInvalidSpec(),
          new RefuseTakenNames(),
          new StopAtAnotherCluster(),
          new StopAtSiteConflict(),
          new Hibernate(),
          new RestoreFirstMember(),
          new BootstrapCluster(),
          new RecoverQuorum(),
          new KeepAPodForEveryMember(),
          new RegisterSite(),
          new RenewClaimTemplate(),
          new FinishRemoval(),
          new TendLearner(),
          new ReplaceLostMember(),
          new CarryOutTask(),
          new SucceededTasks(),
          new TuneTiming(),
          new AwaitCertificates(),
          new ManageUsers(),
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
          new ReportInvalidSchedule());

  private final PlanSettings settings;

  public Planner(PlanSettings settings) {
    this.settings = settings;
  }

  /// Makes the decision for one reconcile.
  ///
  /// @param refused the objects that could not be applied
  public Decision decide(ClusterView view, RefusedObjects refused) {
    Decision decision = first(Situation.of(view, settings, refused));
    // Report refused objects unless there is a step to take or another blocker to report.
    return decision instanceof Decision.Act || decision instanceof Decision.Blocked
        ? decision
        : refused.told().orElse(decision);
  }

  /// The desired status of each unfinished StoreTask, given the decision for the same view.
  public List<TaskAnswer> answers(ClusterView view, RefusedObjects refused, Decision decision) {
    Situation situation = Situation.of(view, settings, refused);
    // A task waits only for the task rule or for a rule that stops later rules, so the waits of
    // other rules are not reported in its status.
    Decision told =
        RULES.stream()
            .filter(rule -> rule.lastWord() || rule instanceof CarryOutTask)
            .flatMap(rule -> said(rule, situation).stream())
            .findFirst()
            .filter(said -> !(said instanceof Decision.Act))
            .orElse(decision);
    return CarryOutTask.answers(situation, told);
  }

  private static Optional<Decision> said(Rule rule, Situation situation) {
    return rule.consider(situation)
        .map(decision -> decision instanceof Decision.Act act ? orRest(situation, act) : decision);
  }

  private static Decision first(Situation situation) {
    Optional<Decision> hold = Optional.empty();
    boolean turnAwaited = false;
    for (Rule rule : RULES) {
      Optional<Decision> said = said(rule, situation);
      if (said.isEmpty()) {
        continue;
      }
      if (said.get() instanceof Decision.Act || rule.lastWord()) {
        return said.get();
      }
      turnAwaited |= said.get().why() == Reason.WAITING_FOR_TURN;
      // A decision that needs the user takes precedence over a wait.
      boolean louder =
          said.get() instanceof Decision.Blocked
              && hold.filter(Decision.Blocked.class::isInstance).isEmpty();
      hold = louder ? said : hold.or(() -> said);
    }
    Optional<Decision> turn = Turns.whenIdle(situation, turnAwaited);
    return turn.filter(Decision.Act.class::isInstance)
        .orElse(hold.or(() -> turn).orElseGet(() -> atRest(situation.view())));
  }

  /// Returns `act` if its step may run. Otherwise returns what comes first: a refused object, a
  /// guard's decision, the site's turn or the step's backoff.
  private static Decision orRest(Situation situation, Decision.Act act) {
    return situation.refused().stop(situation, act.step())
        ? situation.refused().told().orElse(act)
        : TerminatingVolumeGuard.check(situation.view(), act)
            .or(() -> NewerFormatGuard.check(situation.view(), act))
            .or(() ->
                Refusals.rests(situation.view(), act.step())
                    ? Optional.empty()
                    : Turns.before(situation, act))
            .orElseGet(() -> Refusals.orRest(situation.view(), act));
  }

  private static Decision atRest(ClusterView view) {
    return new Decision.Rest(
        "%d of %d members, nothing to change"
            .formatted(view.membersByPod().size(), view.spec().wantedReplicas()));
  }
}
