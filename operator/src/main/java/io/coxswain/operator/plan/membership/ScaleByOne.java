package io.coxswain.operator.plan.membership;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.OperationStatus.Leaving;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.LeaderTransfer;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.operation.StabilityGate;
import io.coxswain.operator.site.SiteScaling;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Adds or removes one member to approach the desired count. Scaling out adds the lowest missing
/// ordinal as a learner. Scaling in removes a surplus learner first, and otherwise the highest
/// ordinal, after a leader transfer if needed. The intent is recorded in the status before the
/// membership change.
public final class ScaleByOne implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    Optional<MemberReport.Membership> list = view.membership();
    int wanted = situation.wantedMembers();
    if (list.isEmpty()) {
      return situation.replicasForMembers().isEmpty()
              && LastKnownList.replicasNeeded(view) == wanted
          ? Optional.empty()
          : Optional.of(
              waitDecision(
                  "membership changes are on hold because the cluster has no confirmed leader"));
    }
    Optional<String> missing =
        view.names().pods(wanted).stream()
            .filter(pod -> !situation.members().containsKey(pod))
            .findFirst();
    if (missing.isEmpty() && situation.replicasForMembers().equals(Optional.of(wanted))) {
      return Optional.empty();
    }
    if (list.get().changing()) {
      return Optional.of(waitDecision("waiting for a membership change to complete"));
    }
    // Finish the previous removal first. A new operation would overwrite it in the status, and the
    // removed member's PVC would never be deleted.
    if (Removals.awaitingCleanup(view).isPresent()) {
      return Optional.of(
          waitDecision("waiting for the pod and PVC of a removed member to be deleted"));
    }
    // Remove a surplus learner first. It never becomes ready, so it would block all joins, restarts
    // and migrations.
    Optional<String> surplusLearner =
        situation
            .learner()
            .map(Map.Entry::getKey)
            .filter(pod -> !situation.isWithinDesiredCount(pod));
    if (surplusLearner.isPresent()) {
      return Optional.of(scaleIn(situation, surplusLearner.get()));
    }
    return missing.isPresent()
        ? SiteScaling.checkBeforeAdding(situation, missing.get())
            .or(() -> Additions.planNextStep(situation, missing.get()))
        : SiteScaling.checkBeforeRemoving(view)
            .or(() ->
                Optional.of(
                    scaleIn(
                        situation,
                        view.names().pod(situation.replicasForMembers().orElseThrow() - 1))));
  }

  private static Decision scaleIn(Situation situation, String pod) {
    ClusterView view = situation.view();
    Health health = situation.health().orElseThrow();
    MemberReport.Listed member = Objects.requireNonNull(situation.members().get(pod));
    MemberId id = member.memberId();
    int voters = health.voterCount();
    int healthy = health.healthyCount();
    boolean allowed =
        member.learner()
            ? QuorumMath.canCommit(voters, healthy)
            : health.healthy().contains(id)
                ? QuorumMath.mayRemoveHealthy(voters, healthy)
                : QuorumMath.mayRemoveDead(voters, healthy);
    if (!allowed) {
      return waitDecision(
          "%s is removed when the other members form a quorum; unhealthy: %s"
              .formatted(pod, String.join(", ", health.unhealthyPods(view))));
    }
    Optional<String> brokenLink = StabilityGate.checkLinksForRemoval(situation, id);
    if (brokenLink.isPresent()) {
      return waitDecision(brokenLink.get());
    }
    Leaving leaving =
        view.spec().storage().keepsRemoved()
            ? new Leaving(id.toString(), null)
            : Removals.newRemovalRecord(view, pod, id);
    OperationStatus intent =
        Operations.begin(view, OperationStatus.Type.REMOVE_MEMBER, pod, leaving);
    if (!Removals.isRecorded(view, intent)) {
      return beginOperation(intent, Reason.SCALING_IN);
    }
    boolean leads = view.confirmedLeader().orElseThrow().report().memberId().equals(id);
    return leads
        ? LeaderTransfer.planAwayFrom(situation, id, Reason.SCALING_IN, "it is removed")
        : stepDecision(
            new Step.RemoveMember(pod, id, membershipIndex(view)),
            Reason.SCALING_IN,
            "removing %s from the member list".formatted(pod));
  }

  static Decision beginOperation(OperationStatus operation, Reason reason) {
    String doing = operation.type() == OperationStatus.Type.ADD_MEMBER ? "adding " : "removing ";
    return stepDecision(new Step.BeginOperation(operation), reason, doing + operation.member());
  }

  static long membershipIndex(ClusterView view) {
    return view.membership().orElseThrow().index();
  }

  static Decision stepDecision(Step step, Reason reason, String message) {
    return new Decision.Act(step, reason, message);
  }

  static Decision waitDecision(String message) {
    return new Decision.Wait(Reason.WAITING_FOR_HEALTH, message, RECHECK);
  }
}
