package io.coxswain.operator.plan.membership;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.MemoryUpdate;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.membership.UnreachableLearner;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Joins;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterMemory.CaughtUp;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Promotes a learner once the leader's match index shows that it has caught up. Removes a learner
/// that is inactive or unreachable after the join deadline, because it would block all later changes.
public final class TendLearner implements Rule {
  /// How long a learner must stay caught up before it is promoted. A single observation is not
  /// enough, because even a slow learner catches up during a pause in the writes.
  static final long CAUGHT_UP_FOR_MILLIS = 1000;

  private static final Duration RECHECK = Duration.ofSeconds(1);

  private static final Duration USUAL_START = Duration.ofSeconds(45);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    Optional<Map.Entry<String, MemberReport.Listed>> learner = situation.learner();
    if (learner.isEmpty()
        || situation.health().isEmpty()
        || !situation.isWithinDesiredCount(learner.get().getKey())) {
      return Optional.empty();
    }
    String pod = learner.get().getKey();
    MemberReport.Listed member = learner.get().getValue();
    if (hasStayedCaughtUp(situation.view(), member, CAUGHT_UP_FOR_MILLIS)) {
      return Optional.of(
          UnreachableLearner.describe(situation.view())
              .map(why -> awaitReachability(situation, pod, member, why))
              .orElseGet(() -> promote(situation, pod, member)));
    }
    // Keep an active learner however long it takes to catch up, because a replacement would start
    // from scratch.
    return Optional.of(
        removeIfOverdue(situation, pod, member)
            .filter(_ -> !isRecentlyActive(situation.view(), member))
            .orElseGet(() -> {
              String missing =
                  member.hasStarted()
                      ? "the learner %s is catching up and will then be promoted to voter"
                          .formatted(pod)
                      : startupMessage(situation.view(), pod);
              return new Decision.Wait(Reason.SCALING_OUT, missing, RECHECK);
            }));
  }

  /// Describes a learner that has not started. The usual startup delay is not reported as a
  /// problem.
  private static String startupMessage(ClusterView view, String pod) {
    boolean clean =
        !view.podBlockers().containsKey(pod)
            && Optional.ofNullable(view.pods().get(pod)).flatMap(PodView::lastError).isEmpty()
            && Joins.currentAttempt(view, pod)
                .filter(join -> Joins.isOverdue(view, join, USUAL_START))
                .isEmpty();
    return clean
        ? "%s is starting as a learner".formatted(pod)
        : "%s has not started yet: %s".formatted(pod, Joins.failureReason(view, pod));
  }

  /// Waits for a caught-up learner to become reachable, and removes it after the join deadline. The
  /// deadline counts from when it caught up, so that a brief failure does not discard a long
  /// transfer.
  private static Decision awaitReachability(
      Situation situation, String pod, MemberReport.Listed member, String why) {
    long deadline = situation.settings().joinDeadline().toMillis();
    return removeIfOverdue(situation, pod, member)
        .filter(_ -> hasStayedCaughtUp(situation.view(), member, deadline))
        .orElseGet(() -> new Decision.Wait(Reason.JOINING_SITES, why, RECHECK));
  }

  /// Removes a learner that missed the join deadline.
  private static Optional<Decision> removeIfOverdue(
      Situation situation, String pod, MemberReport.Listed member) {
    ClusterView view = situation.view();
    Optional<OperationStatus> join = Joins.currentAttempt(view, pod);
    if (join.isEmpty()) {
      return Optional.empty();
    }
    if (Removals.recordedRemoval(view)
        .filter(leaving -> leaving.memberId().equals(member.memberId().toString()))
        .isPresent()) {
      return Optional.of(
          new Decision.Act(
              new Step.RemoveMember(pod, member.memberId(), membershipIndex(situation)),
              Reason.DEADLINE_EXCEEDED,
              "%s did not join within %s; removing the learner"
                  .formatted(pod, situation.settings().joinDeadline())));
    }
    return join.filter(begun -> Joins.isOverdue(view, begun, situation.settings().joinDeadline()))
        .map(begun ->
            new Decision.Act(
                new Step.BeginOperation(Joins.markFailed(view, begun, member)),
                Reason.DEADLINE_EXCEEDED,
                "%s did not join within %s: %s"
                    .formatted(
                        pod, situation.settings().joinDeadline(), Joins.failureReason(view, pod))));
  }

  private static boolean isRecentlyActive(ClusterView view, MemberReport.Listed member) {
    return view.confirmedLeader().stream()
        .flatMap(leader -> leader.report().raft().progress().stream())
        .anyMatch(peer -> peer.memberId().equals(member.memberId()) && peer.recentlyActive());
  }

  private static Decision promote(Situation situation, String pod, MemberReport.Listed member) {
    Health health = situation.health().orElseThrow();
    if (!QuorumMath.mayPromote(health.voterCount(), health.healthyCount())) {
      return new Decision.Wait(
          Reason.WAITING_FOR_HEALTH,
          "%s has caught up, but promoting it would leave %d voters without a healthy quorum; unhealthy: %s"
              .formatted(
                  pod,
                  health.voterCount() + 1,
                  String.join(", ", health.unhealthyPods(situation.view()))),
          RECHECK);
    }
    return new Decision.Act(
        new Step.Promote(pod, member.memberId(), membershipIndex(situation)),
        Reason.SCALING_OUT,
        "%s has caught up; promoting it to voter".formatted(pod));
  }

  private static boolean hasStayedCaughtUp(
      ClusterView view, MemberReport.Listed member, long millis) {
    Optional<CaughtUp> seen = view.memory().caughtUp();
    return member.hasStarted()
        && MemoryUpdate.caughtUpLearner(view).equals(Optional.of(member.memberId()))
        && seen.filter(found -> found.member().equals(member.memberId()))
            .filter(found -> view.upMillis() - found.sinceMillis() >= millis)
            .isPresent();
  }

  private static long membershipIndex(Situation situation) {
    return situation.view().membership().orElseThrow().index();
  }
}
