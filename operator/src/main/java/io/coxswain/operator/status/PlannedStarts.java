package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Distinguishes a member whose pod is being recreated, as in a rolling update or a drain, from a
/// member that has failed.
///
/// A start counts as planned until the pod shows an error or [#START_MAX] has passed. While a fault
/// is reported, no start counts as planned.
final class PlannedStarts {
  private static final Duration START_MAX = Duration.ofMinutes(3);

  /// The time allowed for a ready pod's member to become healthy. A pod can be ready shortly before
  /// the leader sees that its member has caught up.
  private static final Duration CATCH_UP_MAX = Duration.ofSeconds(30);

  /// The error code with which a member exits if it still has the data from before a restore. It
  /// keeps exiting until its volume is replaced.
  private static final String GIVEN_UP = "[CLUSTER_GIVEN_UP]";

  private PlannedStarts() {}

  /// Whether these unhealthy voters of a cluster with a quorum are all starting as planned.
  static boolean areAllPlanned(ClusterView view, Collection<String> pods) {
    PreviousCondition degraded = PreviousCondition.of(view, "Degraded");
    return !degraded.hasAnyReason(Summary.MEMBER_FAULTS)
        && !isOverdue(degraded)
        && pods.stream()
            .filter(pod -> !belongsToRemoteSiteWithTurn(view, pod))
            .allMatch(pod ->
                view.names().ordinal(pod).isPresent()
                    && !showsError(view, pod)
                    && isPodBeingRecreated(view, pod));
  }

  /// Whether the cluster has no leader only because its members start after a planned stop: hibernation, a restore, or the restart of the
  /// only voter.
  static boolean isPlannedOutage(ClusterView view) {
    PreviousCondition available = PreviousCondition.of(view, "Available");
    boolean onlyVoterRestarts =
        Integer.valueOf(1).equals(view.status().votingMembers())
            && available.hasReason(Reason.QUORUM_HEALTHY)
            && view.pods().keySet().stream().allMatch(pod -> isPodBeingRecreated(view, pod));
    boolean planned =
        onlyVoterRestarts
            || available.hasReason(Reason.HIBERNATING)
            || available.hasReason(Reason.RESTORING)
            || (available.hasReason(Reason.MEMBERS_STARTING) && !isOverdue(available));
    return planned
        && view.podBlockers().isEmpty()
        && view.pods().keySet().stream().noneMatch(pod -> showsError(view, pod));
  }

  private static boolean belongsToRemoteSiteWithTurn(ClusterView view, String memberDescription) {
    return Sites.currentTurn(view).stream()
        .flatMap(turn ->
            view.nonLocalMembers().stream().filter(member -> member.isInSite(turn.getSite())))
        .map(Health::describeNonLocal)
        .anyMatch(memberDescription::equals);
  }

  private static boolean isOverdue(PreviousCondition condition) {
    return condition.hasReason(Reason.MEMBERS_STARTING) && condition.hasLasted(START_MAX);
  }

  /// Whether the pod is blocked or its container has exited with an error. The last error of a
  /// terminating pod is obsolete and is ignored.
  private static boolean showsError(ClusterView view, String pod) {
    return view.podBlockers().containsKey(pod)
        || Optional.ofNullable(view.pods().get(pod))
            .filter(found -> !found.deleting())
            .flatMap(PodView::lastError)
            .filter(error -> !error.contains(GIVEN_UP))
            .isPresent();
  }

  /// Whether the pod is terminating, is missing, or has not served yet.
  private static boolean isPodBeingRecreated(ClusterView view, String name) {
    PodView pod = view.pods().get(name);
    if (pod == null || pod.deleting()) {
      return true;
    }
    boolean starting = PreviousCondition.of(view, "Degraded").hasReason(Reason.MEMBERS_STARTING);
    return Optional.ofNullable(view.status().members()).orElse(List.of()).stream()
        .filter(member -> pod.uid().equals(member.podUid()))
        .filter(member -> member.phase() == MemberStatus.Phase.RUNNING)
        .filter(member -> member.role() != MemberStatus.Role.LEARNER)
        .allMatch(member -> starting && pod.ready() && isRecent(view, member.since()));
  }

  private static boolean isRecent(ClusterView view, String since) {
    return Instant.parse(since).plus(CATCH_UP_MAX).isAfter(view.now());
  }
}
