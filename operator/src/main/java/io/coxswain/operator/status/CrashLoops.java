package io.coxswain.operator.status;

import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds members whose container keeps exiting.
final class CrashLoops {
  private static final int RESTARTS_MIN = 2;

  /// How long a member must be unresponsive to count as crash-looping. The restart count covers a
  /// pod's whole life, so it cannot distinguish a crash loop from a single new crash.
  private static final Duration SILENT_MIN = Duration.ofSeconds(20);

  private CrashLoops() {}

  /// The finding for the `Degraded` condition; empty unless a member is in a crash loop.
  static Optional<Finding> degradedFinding(ClusterView view) {
    String loops =
        crashLoopingPods(view).stream()
            .map(pod ->
                "%s is in a crash loop (see kubectl logs %s -n %s -c store --previous); its container terminated with %s"
                    .formatted(
                        pod.name(),
                        pod.name(),
                        view.names().namespace(),
                        pod.lastError().orElseThrow()))
            .collect(Collectors.joining("; "));
    return loops.isEmpty()
        ? Optional.empty()
        : Optional.of(Finding.ofTrue(Reason.MEMBER_CRASH_LOOPING, loops));
  }

  /// Whether so many voters are crash-looping that the rest cannot form a quorum.
  static boolean arePreventingQuorum(ClusterView view) {
    int voters = Optional.ofNullable(view.status().votingMembers()).orElse(view.pods().size());
    return voters - crashLoopingPods(view).size() < QuorumMath.quorum(voters);
  }

  private static List<PodView> crashLoopingPods(ClusterView view) {
    Collection<String> members = podsToCheck(view);
    // Once a crash loop is reported, keep reporting it, although the container runs briefly at each
    // restart.
    boolean known = PreviousCondition.of(view, "Degraded").hasReason(Reason.MEMBER_CRASH_LOOPING);
    return view.pods().values().stream()
        .filter(pod -> members.contains(pod.name()) && !pod.ready() && !pod.deleting())
        .filter(pod -> pod.restarts() >= RESTARTS_MIN && pod.lastError().isPresent())
        .filter(pod -> known || (!pod.running() && view.isUnresponsiveFor(pod, SILENT_MIN)))
        .toList();
  }

  /// The pods to check for crash loops. Removed members are excluded because they are expected to
  /// exit, and learners because the join deadline covers them.
  private static Collection<String> podsToCheck(ClusterView view) {
    if (!view.hasFormed()) {
      return view.pods().keySet();
    }
    return view.membership().isEmpty()
        ? LastKnownList.podNames(view)
        : view.membersByPod().entrySet().stream()
            .filter(member -> !member.getValue().learner())
            .map(Map.Entry::getKey)
            .toList();
  }
}
