package io.coxswain.operator.status;

import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.CorruptAlarms;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.rollout.NewerFormat;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `Degraded`: does the cluster need attention, even if it still serves?
final class DegradedCheck implements ConditionCheck {
  @Override
  public String type() {
    return "Degraded";
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    if (!input.bootstrapped()) {
      return newerFormat(view)
          .or(() -> CrashLoops.finding(view))
          .or(() -> blockedPods(view))
          .orElseGet(() -> Finding.bootstrapping(view));
    }
    if (view.spec().hibernates()) {
      return Finding.hibernating();
    }
    return CorruptAlarms.describe(view)
        .map(alarm -> Finding.yes(Reason.CORRUPT, alarm))
        .or(() -> newerFormat(view))
        .or(() -> CrashLoops.finding(view))
        .or(() -> input.health().map(health -> withLeader(view, health)))
        .or(() -> blockedPods(view))
        .orElseGet(() -> withoutLeader(view));
  }

  private static Optional<Finding> newerFormat(ClusterView view) {
    return NewerFormat.describe(view).map(remedy -> Finding.yes(Reason.FORMAT_TOO_NEW, remedy));
  }

  private static Finding withLeader(ClusterView view, Health health) {
    TreeSet<String> unhealthy = new TreeSet<>(health.unhealthyPods(view));
    unhealthy.addAll(notReadyVoters(view, health));
    if (unhealthy.isEmpty() && !Sites.unmanagedMembers(view).isEmpty()) {
      return Finding.yes(
          Reason.MEMBER_ELSEWHERE,
          "these members are not pods of this cluster: %s"
              .formatted(
                  Sites.unmanagedMembers(view).stream()
                      .map(Health::describe)
                      .collect(Collectors.joining(", "))));
    }
    if (unhealthy.isEmpty()) {
      return withHealthyMembers(view, health);
    }
    if (CleanStarts.areAllPlanned(view, unhealthy) && SpaceUse.exceeded(view).isEmpty()) {
      return Finding.no(
          Reason.MEMBERS_STARTING,
          "waiting for %s to start; %d of %d voters are healthy"
              .formatted(String.join(", ", unhealthy), health.healthyCount(), health.voterCount()));
    }
    String names =
        unhealthy.stream()
            .map(pod ->
                Optional.ofNullable(view.podBlockers().get(pod))
                    .map(why -> "%s (%s)".formatted(pod, why))
                    .orElse(pod))
            .collect(Collectors.joining(", "));
    String causes = new PartialFailures(view).causes();
    return health.allVotersHealthy()
            || QuorumMath.survivesOneLoss(health.voterCount(), health.healthyCount())
        ? Finding.yes(
            Reason.MEMBERS_UNHEALTHY,
            "unhealthy: %s; check the pods and their logs%s".formatted(names, causes))
        : Finding.yes(
            Reason.BELOW_QUORUM_MARGIN,
            "%d of %d voters are healthy, and one more failure loses the quorum; bring back %s%s"
                .formatted(health.healthyCount(), health.voterCount(), names, causes));
  }

  private static Finding withoutLeader(ClusterView view) {
    if (CleanStarts.isPlannedOutage(view)) {
      return Finding.no(Reason.MEMBERS_STARTING, "the members are starting");
    }
    return Finding.unknown(
        Reason.NO_LEADER,
        "member health is unknown because there is no confirmed leader"
            + SilentMembers.of(view).map(silent -> "; not responding: " + silent).orElse(""));
  }

  private static Optional<Finding> blockedPods(ClusterView view) {
    return view.podBlockers().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.yes(Reason.PODS_HINDERED, Finding.describePodBlockers(view.podBlockers())));
  }

  private static Finding withHealthyMembers(ClusterView view, Health health) {
    return SpaceUse.exceeded(view)
        .map(full -> Finding.yes(Reason.SPACE_EXCEEDED, full))
        .or(() -> blockedPods(view))
        .or(() -> partialFailure(view))
        .or(() ->
            SpaceUse.runningOut(view).map(soon -> Finding.yes(Reason.SPACE_RUNNING_OUT, soon)))
        .orElseGet(() ->
            Finding.no(
                Reason.ALL_MEMBERS_HEALTHY,
                "all %d voters are ready and caught up".formatted(health.voterCount())));
  }

  private static Optional<Finding> partialFailure(ClusterView view) {
    PartialFailures failures = new PartialFailures(view);
    return Stream.of(Reason.WRONG_MTU, Reason.BROKEN_LINK, Reason.WRITES_STALLED)
        .filter(failures::has)
        .findFirst()
        .map(cause ->
            Finding.yes(
                cause,
                "all voters are ready, but replication between them is impaired; see"
                    + " docs/runbooks/sick-member.md"
                    + failures.causes()));
  }

  private static List<String> notReadyVoters(ClusterView view, Health health) {
    return view.membersByPod().entrySet().stream()
        .filter(entry -> health.voters().contains(entry.getValue().memberId()))
        .map(java.util.Map.Entry::getKey)
        .filter(pod -> !view.isReady(pod))
        .toList();
  }
}
