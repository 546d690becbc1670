package io.coxswain.operator.site;

import io.coxswain.api.site.Turn;
import io.coxswain.operator.assess.SiteBudget;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.FreshVolume;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.Optional;

/// Lets only one site at a time stop or remove voters, so that its health checks cannot race with
/// another site's disruptions. This permission is called the site's turn.
///
/// 1. A site opens its turn with a compare-and-swap. Its next reconcile checks the health again,
///    and relaxes its PDB to allow an eviction.
/// 2. When no step or drain needs the turn, the site starts closing it, and tightens the PDB.
/// 3. The turn ends once the PDB allows no eviction and the leader's view of this site's voters is
///    accurate again.
///
/// A turn never expires, because a site whose operator is down keeps its relaxed PDB.
public final class Turns {
  /// How long a site may keep its turn open without taking a step while another site waits. This
  /// gives a node drain several attempts, because a drain retries its eviction every five seconds.
  private static final Duration SLICE = Duration.ofSeconds(30);

  /// How long a site waits before taking another turn, if another site was waiting for its last
  /// turn.
  private static final Duration YIELD = Duration.ofSeconds(15);

  /// How long a site waits for a stopped voter to return before it ends its turn anyway. By then
  /// all sites see the voter as unhealthy, and waiting longer would delay their repairs.
  private static final Duration RETURN_MAX = Duration.ofMinutes(2);

  private static final Duration RECHECK = Duration.ofSeconds(1);

  private Turns() {}

  /// The decision that must precede a step; empty if the step may be taken now.
  public static Optional<Decision> checkBeforeStep(Situation situation, Decision.Act act) {
    ClusterView view = situation.view();
    if (!Sites.isMultiSite(view) || !endangersQuorum(situation, act.step())) {
      return Optional.empty();
    }
    if (!Sites.hasOpenTurn(view)) {
      return Optional.of(requestTurn(view, act.message()));
    }
    boolean needsBudget =
        act.step() instanceof Step.EvictPod
            || (act.step() instanceof Step.RemoveMember remove
                && isHealthy(situation, remove.pod()));
    return needsBudget && !SiteBudget.isInForce(view)
        ? Optional.of(
            waitDecision(
                "waiting for the PodDisruptionBudget to be updated before " + act.message()))
        : Optional.empty();
  }

  private static boolean endangersQuorum(Situation situation, Step step) {
    return switch (step) {
      case Step.EvictPod _ -> true;
      case Step.DeletePod(PodView pod) -> pod.running() && isHealthy(situation, pod.name());
      case Step.RemoveMember remove ->
          situation.health().orElseThrow().voters().contains(remove.member());
      case Step.ChangePeerUrl change -> isHealthy(situation, change.pod());
      // A leader transfer to another site needs the turn. Otherwise the store could move leadership
      // back while the restart that follows is still waiting for the turn.
      case Step.MoveLeader move -> !situation.isLocal(move.to());
      default -> false;
    };
  }

  /// Acquires the turn for a drain, or releases it. Called when no rule takes a step.
  ///
  /// @param awaited whether a rule's step is waiting for the turn
  public static Optional<Decision> planWhenIdle(Situation situation, boolean awaited) {
    ClusterView view = situation.view();
    if (Sites.confirmedRecord(view).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> drain = drainPurpose(view);
    Optional<Turn> own =
        Sites.currentTurn(view).filter(turn -> turn.getSite().equals(Sites.localSiteName(view)));
    if (own.isEmpty()) {
      return drain.map(purpose -> requestTurn(view, purpose));
    }
    Turn turn = own.get();
    if (turn.getState() == Turn.State.OPEN) {
      boolean keep =
          (awaited || drain.isPresent()) && !(turn.getContended() && hasLasted(view, turn, SLICE));
      return keep
          ? Optional.empty()
          : Optional.of(
              planTurnUpdate(
                  view, withState(view, turn, Turn.State.CLOSING), "closing this site's turn"));
    }
    return Optional.of(
        mayEnd(situation, turn)
            ? planTurnUpdate(
                view, withState(view, turn, Turn.State.ENDED), "ending this site's turn")
            : waitDecision(
                "this site's turn ends when its PodDisruptionBudget is closed and its voters are"
                    + " back"));
  }

  private static Optional<String> drainPurpose(ClusterView view) {
    return view.pods().values().stream()
        .filter(pod -> !pod.deleting() && view.membersByPod().containsKey(pod.name()))
        .flatMap(pod -> pod.node().map(view.nodes()::get).stream())
        .filter(NodeView::cordoned)
        .findFirst()
        .filter(_ -> Sites.isMultiSite(view))
        .map(node -> "allowing the drain of node " + node.name());
  }

  private static Decision requestTurn(ClusterView view, String purpose) {
    Optional<Turn> last = Sites.confirmedRecord(view).map(record -> record.content().getTurn());
    if (last.isEmpty()) {
      return waitDecision("waiting for a confirmed leader before " + purpose);
    }
    Turn turn = last.get();
    boolean running = Sites.currentTurn(view).isPresent();
    if (turn.getSite().equals(Sites.localSiteName(view))
        && (running || (turn.getContended() && !hasLasted(view, turn, YIELD)))) {
      return waitDecision("waiting for this site's next turn before " + purpose);
    }
    if (running) {
      String message =
          "waiting for the turn of site %s (%s) to end before %s"
              .formatted(turn.getSite(), turn.getPurpose(), purpose);
      return turn.getContended()
          ? waitDecision(message)
          : planTurnUpdate(view, turn.toBuilder().setContended(true).build(), message);
    }
    Turn next = Turn.newBuilder().setSite(Sites.localSiteName(view)).setPurpose(purpose).build();
    return planTurnUpdate(
        view, withState(view, next, Turn.State.OPEN), "taking this site's turn before " + purpose);
  }

  private static boolean mayEnd(Situation situation, Turn turn) {
    ClusterView view = situation.view();
    return (SiteBudget.isInForce(view) || !Sites.isMultiSite(view))
        && !view.membership().orElseThrow().changing()
        && situation.members().entrySet().stream()
            .filter(member -> !member.getValue().learner())
            .allMatch(member -> isVoterStateSettled(situation, turn, member.getKey()));
  }

  /// Whether the other sites see this voter's real health. They do not while its pod is
  /// terminating, because the member still responds to the leader and looks healthy.
  private static boolean isVoterStateSettled(Situation situation, Turn turn, String name) {
    ClusterView view = situation.view();
    Optional<PodView> pod = Optional.ofNullable(view.pods().get(name));
    boolean stopping =
        pod.filter(found -> found.deleting() && !FreshVolume.isStuck(view, found)).isPresent();
    boolean healthy = isHealthy(situation, name);
    // The leader notices a stopped member only after an election timeout, so trust its "healthy"
    // only if the member also responds to the operator.
    boolean leaderViewAccurate = !healthy || view.report(name).isPresent();
    return !stopping
        && ((view.isReady(name) && healthy)
            || (leaderViewAccurate && hasLasted(view, turn, RETURN_MAX)));
  }

  private static boolean isHealthy(Situation situation, String pod) {
    MemberReport.Listed member = situation.members().get(pod);
    return member != null && situation.isHealthy(member);
  }

  private static boolean hasLasted(ClusterView view, Turn turn, Duration duration) {
    return view.now().toEpochMilli() - turn.getSinceEpochMillis() >= duration.toMillis();
  }

  private static Turn withState(ClusterView view, Turn turn, Turn.State state) {
    return turn.toBuilder().setState(state).setSinceEpochMillis(view.now().toEpochMilli()).build();
  }

  private static Decision planTurnUpdate(ClusterView view, Turn turn, String message) {
    return Refusals.applyBackoff(
        view,
        new Decision.Act(
            new Step.UpdateSites("turn", Sites.confirmedRecord(view).orElseThrow().with(turn)),
            Reason.WAITING_FOR_TURN,
            message));
  }

  private static Decision waitDecision(String message) {
    return new Decision.Wait(Reason.WAITING_FOR_TURN, message, RECHECK);
  }
}
