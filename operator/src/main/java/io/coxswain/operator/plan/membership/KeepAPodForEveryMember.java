package io.coxswain.operator.plan.membership;

import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StatefulSetView;
import java.time.Duration;
import java.util.Optional;

/// Scales the StatefulSet up to cover the member list, because a member without a pod cannot vote.
/// This is also how a new member gets its pod after it is added to the list.
public final class KeepAPodForEveryMember implements Rule {
  /// The time within which a healthy member responds after its pod is created.
  private static final Duration START_MAX = Duration.ofMinutes(2);

  private static final Duration RECHECK = Duration.ofSeconds(2);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    int needed = situation.replicasForMembers().orElseGet(() -> LastKnownList.replicasNeeded(view));
    return view.statefulSet()
        .filter(set -> set.replicas() < needed)
        .map(set ->
            situation.replicasForMembers().isPresent()
                ? scaleUp(set, needed)
                : awaitPossibleSurvivor(view).orElseGet(() -> scaleUp(set, needed)));
  }

  /// While the member list is unknown, waits for a member that is starting or reports another
  /// cluster ID. That member may be the survivor of a quorum recovery. Starting the other members
  /// would then revive the old cluster, and clients would reach both.
  private static Optional<Decision> awaitPossibleSurvivor(ClusterView view) {
    return view.pods().values().stream()
        .filter(pod -> isStarting(view, pod) || isInAnotherCluster(view, pod))
        .findFirst()
        .map(pod ->
            new Decision.Wait(
                Reason.WAITING_FOR_HEALTH,
                "waiting for %s to report which cluster it belongs to before scaling the StatefulSet up to the member list"
                    .formatted(pod.name()),
                RECHECK));
  }

  private static boolean isStarting(ClusterView view, PodView pod) {
    return view.report(pod.name()).isEmpty() && !view.isUnresponsiveFor(pod, START_MAX);
  }

  private static boolean isInAnotherCluster(ClusterView view, PodView pod) {
    return Optional.ofNullable(view.status().clusterId())
        .flatMap(known ->
            view.report(pod.name()).filter(report -> !report.clusterId().toString().equals(known)))
        .isPresent();
  }

  private static Decision scaleUp(StatefulSetView set, int needed) {
    return new Decision.Act(
        new Step.ResizeStatefulSet(set, needed),
        Reason.SCALING_OUT,
        "the member list needs %d pods but the StatefulSet has %d; scaling it up"
            .formatted(needed, set.replicas()));
  }
}
