package io.coxswain.operator.plan.membership;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.volume.LostData;
import io.coxswain.operator.assess.volume.RecreatedVolumes;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.operation.Replacements;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// Removes a voter whose data is lost or inaccessible. [FinishRemoval] then deletes its PVC and
/// pod, and [ScaleByOne] adds a replacement. Members are replaced one at a time, and only while the
/// others form a quorum.
///
/// A lost voter beyond the desired replica count is removed too, because it blocks all other
/// changes.
public final class ReplaceLostMember implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    boolean settled = view.membership().filter(list -> !list.changing()).isPresent();
    if (!settled || situation.health().isEmpty()) {
      return Optional.empty();
    }
    Optional<OperationStatus> begun = Replacements.currentReplacement(view);
    if (begun.isPresent()) {
      return continueReplacement(situation, begun.get());
    }
    return mayBegin(view)
        ? situation.members().entrySet().stream()
            .filter(member -> isLost(situation, member))
            .findFirst()
            .map(member -> beginReplacement(situation, member.getKey(), member.getValue()))
        : Optional.empty();
  }

  /// Whether a replacement may begin. A replacement interrupts other operations, because they may
  /// be waiting for the lost member and can be planned again. It does not interrupt the cleanup
  /// after a member's removal, which would never resume.
  private static boolean mayBegin(ClusterView view) {
    return Removals.awaitingCleanup(view).isEmpty();
  }

  /// Whether a voter has lost its data and the leader also sees it as unhealthy. Learners are
  /// excluded, because the join deadline handles them.
  private static boolean isLost(
      Situation situation, Map.Entry<String, MemberReport.Listed> member) {
    Health health = situation.health().orElseThrow();
    return !member.getValue().learner()
        && !health.healthy().contains(member.getValue().memberId())
        && LostData.of(situation.view(), member.getKey()).isPresent();
  }

  private static Decision beginReplacement(
      Situation situation, String pod, MemberReport.Listed member) {
    ClusterView view = situation.view();
    String lost = pod + " " + LostData.of(view, pod).orElseThrow().description();
    // The pause limits the harm of an unknown cause. Deleted PVCs are a known one, and their data
    // cannot move until this member is replaced.
    Optional<Instant> pause =
        Replacements.pausedUntil(view, situation.settings().replacementPause())
            .filter(_ ->
                TerminatingVolumes.all(view).isEmpty()
                    && !RecreatedVolumes.isRecreatedAndEmpty(view, pod));
    if (pause.isPresent()) {
      return waitDecision(
          "%s shortly after another member was replaced, so its replacement is delayed until %s; find out what is damaging the volumes"
              .formatted(lost, Operations.timestamp(pause.get())));
    }
    return mayRemove(situation)
        ? stepDecision(
            new Step.BeginOperation(
                Operations.begin(
                    view,
                    OperationStatus.Type.REPLACE_MEMBER,
                    pod,
                    Removals.newRemovalRecord(view, pod, member.memberId()))),
            lost
                + (situation.isWithinDesiredCount(pod)
                    ? "; replacing it with a new member"
                    : "; removing it"))
        : waitDecision(lost + quorumWaitMessage(situation));
  }

  private static Optional<Decision> continueReplacement(
      Situation situation, OperationStatus operation) {
    ClusterView view = situation.view();
    String pod = operation.member();
    Optional<MemberReport.Listed> member =
        Optional.ofNullable(situation.members().get(pod))
            .filter(listed -> Removals.isLeaving(operation, listed.memberId()));
    if (member.isEmpty() || view.isReady(pod)) {
      return Optional.empty();
    }
    return Optional.of(
        mayRemove(situation)
            ? stepDecision(
                new Step.RemoveMember(
                    pod, member.get().memberId(), view.membership().orElseThrow().index()),
                "removing %s, which has lost its data, from the member list".formatted(pod))
            : waitDecision("%s has lost its data".formatted(pod) + quorumWaitMessage(situation)));
  }

  private static boolean mayRemove(Situation situation) {
    Health health = situation.health().orElseThrow();
    return QuorumMath.mayRemoveDead(health.voterCount(), health.healthyCount());
  }

  private static String quorumWaitMessage(Situation situation) {
    return "; it is replaced when the other members form a quorum without it; unhealthy: "
        + String.join(", ", situation.health().orElseThrow().unhealthyPods(situation.view()));
  }

  private static Decision stepDecision(Step step, String message) {
    return new Decision.Act(step, Reason.REPLACING, message);
  }

  private static Decision waitDecision(String message) {
    return new Decision.Wait(Reason.REPLACING, message, RECHECK);
  }
}
