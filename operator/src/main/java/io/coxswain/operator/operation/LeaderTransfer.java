package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.membership.SickMembers;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Transfers leadership away from a member that is about to be restarted or removed.
public final class LeaderTransfer {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  private LeaderTransfer() {}

  /// Plans a transfer to the best healthy voter, or a wait if there is none.
  ///
  /// @param upcomingEvent what will happen to the leader, such as `it is removed`
  public static Decision planAwayFrom(
      Situation situation, MemberId leader, Reason reason, String upcomingEvent) {
    // A site that is leaving the cluster prefers a successor in another site, because a local
    // successor would soon have to transfer leadership again.
    Optional<MemberId> successor =
        situation.view().isSiteLeaving()
            ? remoteSuccessor(situation).or(() -> localSuccessor(situation))
            : localSuccessor(situation).or(() -> remoteSuccessor(situation));
    return successor
        .<Decision>map(target ->
            new Decision.Act(
                new Step.MoveLeader(situation.podOf(target), target),
                reason,
                "transferring leadership from %s to %s before %s"
                    .formatted(situation.podOf(leader), situation.podOf(target), upcomingEvent)))
        .orElseGet(() ->
            new Decision.Wait(
                Reason.WAITING_FOR_HEALTH, "no healthy voter can take over leadership", RECHECK));
  }

  /// The local follower with the lowest objection weight ([LeaderChoice]). Ties go to the follower
  /// that is furthest through its JIT warm-up, and then to the one with the longest log. Members
  /// that are ineligible to lead are excluded. A member that is about to be removed is excluded
  /// too, because it would have to transfer leadership back.
  public static Optional<MemberId> localSuccessor(Situation situation) {
    return localSuccessor(situation, _ -> true);
  }

  /// The best local successor among the members that match `eligible`.
  public static Optional<MemberId> localSuccessor(
      Situation situation, Predicate<MemberId> eligible) {
    Set<MemberId> ineligible = SickMembers.ineligibleToLead(situation.view());
    return situation
        .health()
        .flatMap(health ->
            health.bestSuccessor(
                situation.view().confirmedLeader().orElseThrow(),
                other ->
                    situation.isLocal(other)
                        && !isLeaving(situation, other)
                        && !ineligible.contains(other)
                        && eligible.test(other),
                successorOrder(situation)));
  }

  private static Optional<MemberId> remoteSuccessor(Situation situation) {
    ClusterView view = situation.view();
    Set<MemberId> candidates =
        view.nonLocalMembers().stream()
            .filter(MemberReport.Listed::canLead)
            .map(MemberReport.Listed::memberId)
            .filter(Predicate.not(SickMembers.ineligibleToLead(view)::contains))
            .filter(id -> view.sites().report(id).isPresent())
            .collect(Collectors.toSet());
    return situation
        .health()
        .flatMap(health ->
            health.bestSuccessor(
                view.confirmedLeader().orElseThrow(),
                candidates::contains,
                successorOrder(situation)));
  }

  private static boolean isLeaving(Situation situation, MemberId member) {
    OperationStatus operation = situation.view().status().operation();
    return operation != null && Removals.isLeaving(operation, member);
  }

  private static Comparator<MemberId> successorOrder(Situation situation) {
    return Comparator.<MemberId>comparingInt(
            id -> LeaderChoice.weight(LeaderChoice.objectionsTo(situation, situation.podOf(id))))
        .thenComparing(
            id -> uptimeIfWarmingUp(situation, id).orElse(ChronoUnit.FOREVER.getDuration()),
            Comparator.reverseOrder());
  }

  /// The member's uptime, if its JIT warm-up is running.
  static Optional<Duration> uptimeIfWarmingUp(Situation situation, MemberId member) {
    return situation.view().report(situation.podOf(member)).flatMap(MemberReport::warmingUp);
  }
}
