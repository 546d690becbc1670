package io.coxswain.operator.assess.membership;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.operator.storeclient.HealthFindings;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds, in the members' latest reports, the followers that must not count towards a quorum or
/// become the leader. All results are empty without a confirmed leader.
public final class SickMembers {
  private SickMembers() {}

  /// The followers that report themselves as unhealthy, either to the operator or to another
  /// member.
  static Set<MemberId> sickFollowers(ClusterView view) {
    Set<String> names =
        findings(view).stream()
            .filter(finding -> HealthFindings.SICKNESSES.contains(finding.getCause()))
            .map(Finding::getCulprit)
            .collect(Collectors.toSet());
    Set<MemberId> full = ShortDisks.fullMembers(view);
    return matchingFollowers(
        view, member -> names.contains(member.name()) || full.contains(member.memberId()));
  }

  /// The followers that must not become the leader, because the members' own leader placement would
  /// transfer leadership away from them again. A follower with more wrong-MTU findings than the
  /// leader is included, even if the MTU has not blocked any entry yet.
  public static Set<MemberId> ineligibleToLead(ClusterView view) {
    // Ignore the reports of sick members, which cannot tell their own faults from those of others.
    Set<MemberId> reported =
        view.memberReports()
            .filter(report -> !report.health().isSick())
            .flatMap(report -> report.health().reported().getIneligibleIdsList().stream())
            .map(MemberId::new)
            .collect(Collectors.toSet());
    List<Finding> findings = findings(view);
    long ofLeader =
        view.confirmedLeader()
            .map(leader -> countWrongMtuFindings(findings, leader.report().name()))
            .orElse(0L);
    return matchingFollowers(
        view,
        member ->
            reported.contains(member.memberId())
                || countWrongMtuFindings(findings, member.name()) > ofLeader);
  }

  private static long countWrongMtuFindings(List<Finding> findings, String member) {
    return findings.stream()
        .filter(finding -> finding.getCause().equals(HealthFindings.WRONG_MTU))
        .filter(finding -> HealthFindings.culprits(finding).contains(member))
        .count();
  }

  private static List<Finding> findings(ClusterView view) {
    return HealthFindings.union(view.memberReports().map(report -> report.health().reported()));
  }

  private static Set<MemberId> matchingFollowers(
      ClusterView view, Predicate<MemberReport.Listed> matches) {
    return view.confirmedLeader().stream()
        .flatMap(leader -> otherMembers(leader.report()))
        .filter(matches)
        .map(MemberReport.Listed::memberId)
        .collect(Collectors.toSet());
  }

  private static Stream<MemberReport.Listed> otherMembers(MemberReport report) {
    return report.membership().members().stream()
        .filter(member -> !member.memberId().equals(report.memberId()));
  }
}
