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
      return checkFormatTooNew(view)
          .or(() -> CrashLoops.degradedFinding(view))
          .or(() -> checkBlockedPods(view))
          .orElseGet(() -> Finding.bootstrapping(view));
    }
    if (view.spec().hibernates()) {
      return Finding.hibernating();
    }
    return CorruptAlarms.describe(view)
        .map(alarm -> Finding.ofTrue(Reason.CORRUPT, alarm))
        .or(() -> checkFormatTooNew(view))
        .or(() -> CrashLoops.degradedFinding(view))
        .or(() -> input.health().map(health -> checkWithLeader(view, health)))
        .or(() -> checkBlockedPods(view))
        .orElseGet(() -> checkWithoutLeader(view));
  }

  private static Optional<Finding> checkFormatTooNew(ClusterView view) {
    return NewerFormat.describe(view).map(remedy -> Finding.ofTrue(Reason.FORMAT_TOO_NEW, remedy));
  }

  private static Finding checkWithLeader(ClusterView view, Health health) {
    TreeSet<String> unhealthy = new TreeSet<>(health.unhealthyPods(view));
    unhealthy.addAll(notReadyVoters(view, health));
    if (unhealthy.isEmpty() && !Sites.unmanagedMembers(view).isEmpty()) {
      return Finding.ofTrue(
          Reason.MEMBER_ELSEWHERE,
          "these members are not pods of this cluster: %s"
              .formatted(
                  Sites.unmanagedMembers(view).stream()
                      .map(Health::describeNonLocal)
                      .collect(Collectors.joining(", "))));
    }
    if (unhealthy.isEmpty()) {
      return checkWithHealthyMembers(view, health);
    }
    if (PlannedStarts.areAllPlanned(view, unhealthy)
        && SpaceUse.describeNoSpaceAlarm(view).isEmpty()) {
      return Finding.ofFalse(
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
    String causes =
        new PartialFailures(view).describeCauses()
            + SpaceUse.describeShortDisks(view).map("; "::concat).orElse("");
    return health.allVotersHealthy()
            || QuorumMath.survivesOneLoss(health.voterCount(), health.healthyCount())
        ? Finding.ofTrue(
            Reason.MEMBERS_UNHEALTHY,
            "unhealthy: %s; check the pods and their logs%s".formatted(names, causes))
        : Finding.ofTrue(
            Reason.BELOW_QUORUM_MARGIN,
            "%d of %d voters are healthy, and one more failure loses the quorum; bring back %s%s"
                .formatted(health.healthyCount(), health.voterCount(), names, causes));
  }

  private static Finding checkWithoutLeader(ClusterView view) {
    if (PlannedStarts.isPlannedOutage(view)) {
      return Finding.ofFalse(Reason.MEMBERS_STARTING, "the members are starting");
    }
    return Finding.unknown(
        Reason.NO_LEADER,
        "member health is unknown because there is no confirmed leader"
            + UnresponsiveMembers.describeAll(view)
                .map(silent -> "; not responding: " + silent)
                .orElse(""));
  }

  private static Optional<Finding> checkBlockedPods(ClusterView view) {
    return view.podBlockers().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.ofTrue(Reason.PODS_HINDERED, Finding.describePodBlockers(view.podBlockers())));
  }

  private static Finding checkWithHealthyMembers(ClusterView view, Health health) {
    return SpaceUse.describeNoSpaceAlarm(view)
        .map(full -> Finding.ofTrue(Reason.SPACE_EXCEEDED, full))
        .or(() -> checkBlockedPods(view))
        .or(() -> checkPartialFailures(view))
        .or(() ->
            SpaceUse.describeShortDisks(view)
                .or(() -> SpaceUse.describeLowSpace(view))
                .map(soon -> Finding.ofTrue(Reason.SPACE_RUNNING_OUT, soon)))
        .orElseGet(() ->
            Finding.ofFalse(
                Reason.ALL_MEMBERS_HEALTHY,
                "all %d voters are ready and caught up".formatted(health.voterCount())));
  }

  private static Optional<Finding> checkPartialFailures(ClusterView view) {
    PartialFailures failures = new PartialFailures(view);
    return Stream.of(Reason.WRONG_MTU, Reason.BROKEN_LINK, Reason.WRITES_STALLED)
        .filter(failures::hasCause)
        .findFirst()
        .map(cause ->
            Finding.ofTrue(
                cause,
                "all voters are ready, but replication between them is impaired; see"
                    + " docs/runbooks/sick-member.md"
                    + failures.describeCauses()));
  }

  private static List<String> notReadyVoters(ClusterView view, Health health) {
    return view.membersByPod().entrySet().stream()
        .filter(entry -> health.voters().contains(entry.getValue().memberId()))
        .map(java.util.Map.Entry::getKey)
        .filter(pod -> !view.isReady(pod))
        .toList();
  }
}
