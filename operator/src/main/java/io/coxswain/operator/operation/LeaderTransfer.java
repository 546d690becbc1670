package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.SickMembers;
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

/// Moves the lead off a member that is about to go.
public final class LeaderTransfer {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  private LeaderTransfer() {}

  /// To the healthy voter that suits best, or why it has to wait.
  ///
  /// @param going what will happen to the leader, such as `it is removed`
  public static Decision from(Situation situation, MemberId leader, Reason reason, String going) {
    // Each member of a leaving site would have to transfer leadership again.
    Optional<MemberId> successor =
        situation.view().siteLeaves()
            ? inAnotherSite(situation).or(() -> heir(situation))
            : heir(situation).or(() -> inAnotherSite(situation));
    return successor
        .<Decision>map(heir ->
            new Decision.Act(
                new Step.MoveLeader(situation.podOf(heir), heir),
                reason,
                "transferring leadership from %s to %s before %s"
                    .formatted(situation.podOf(leader), situation.podOf(heir), going)))
        .orElseGet(() ->
            new Decision.Wait(
                Reason.WAITING_FOR_HEALTH, "no healthy voter can take over leadership", RECHECK));
  }

  /// The follower with the least objections ([LeaderChoice]). Of several, it is the warmest, and then the one with the longest log. Members
  /// that run elsewhere or are ineligible are left out. So is a member that is about to be removed, because its removal would transfer leadership back.
  public static Optional<MemberId> heir(Situation situation) {
    return heir(situation, _ -> true);
  }

  /// The same among those that fit.
  public static Optional<MemberId> heir(Situation situation, Predicate<MemberId> fits) {
    Set<MemberId> ineligible = SickMembers.ineligible(situation.view());
    return situation
        .health()
        .flatMap(health ->
            health.furthest(
                situation.view().confirmedLeader().orElseThrow(),
                other ->
                    situation.isOurs(other)
                        && !isLeaving(situation, other)
                        && !ineligible.contains(other)
                        && fits.test(other),
                preference(situation)));
  }

  private static Optional<MemberId> inAnotherSite(Situation situation) {
    ClusterView view = situation.view();
    Set<MemberId> candidates =
        view.membersElsewhere().stream()
            .filter(MemberReport.Listed::canLead)
            .map(MemberReport.Listed::memberId)
            .filter(Predicate.not(SickMembers.ineligible(view)::contains))
            .filter(id -> view.sites().report(id).isPresent())
            .collect(Collectors.toSet());
    return situation
        .health()
        .flatMap(health ->
            health.furthest(
                view.confirmedLeader().orElseThrow(), candidates::contains, preference(situation)));
  }

  private static boolean isLeaving(Situation situation, MemberId member) {
    OperationStatus operation = situation.view().status().operation();
    return operation != null && Removals.isLeaving(operation, member);
  }

  private static Comparator<MemberId> preference(Situation situation) {
    return Comparator.<MemberId>comparingInt(
            id -> LeaderChoice.weight(LeaderChoice.against(situation, situation.podOf(id))))
        .thenComparing(
            id -> warmingUp(situation, id).orElse(ChronoUnit.FOREVER.getDuration()),
            Comparator.reverseOrder());
  }

  /// The member's uptime, if its JIT warm-up is running.
  static Optional<Duration> warmingUp(Situation situation, MemberId member) {
    return situation.view().report(situation.podOf(member)).flatMap(MemberReport::warmingUp);
  }
}
