package io.coxswain.cli.report;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.cli.report.ClusterReport.Member;
import io.coxswain.client.report.Problem;
import io.coxswain.operator.storeclient.HealthFindings;
import io.coxswain.operator.storeclient.MemberHealth;
import java.util.List;
import java.util.stream.Collectors;

/// Converts findings about sick members and broken links into problems for [Problems].
final class HealthProblems {
  private HealthProblems() {}

  /// Converts the health findings into problems. Findings about stalled writes and unresponsive
  /// members are skipped, because [Problems] reports them with more context.
  static List<Problem> of(Facts facts, List<Member> members) {
    return facts.healthFindings().stream()
        .filter(finding -> !finding.getCause().equals(HealthFindings.WRITES_STALLED))
        .filter(finding ->
            members.stream()
                .noneMatch(one -> one.silence() != null && isUnreachable(finding, one.name())))
        .map(finding ->
            Problem.of(
                finding.toBuilder()
                    .setHarmful(!isCausedByPlannedWork(facts, members, finding))
                    .build()))
        .toList();
  }

  /// Returns what other members report about an unreachable member, as text to append to a message.
  /// The text is empty if they report nothing.
  static String peerEvidence(Facts facts, String member) {
    return facts.healthFindings().stream()
        .filter(finding -> isUnreachable(finding, member))
        .map(finding -> "; " + finding.getEvidence())
        .collect(Collectors.joining());
  }

  private static boolean isUnreachable(Finding finding, String member) {
    return finding.getCause().equals(HealthFindings.MEMBER_UNREACHABLE)
        && finding.getCulprit().equals(member);
  }

  /// Whether an operator is starting or stopping a member that the finding names.
  private static boolean isCausedByPlannedWork(Facts facts, List<Member> members, Finding finding) {
    return members.stream()
        .filter(member -> HealthFindings.culprits(finding).contains(member.name()))
        .anyMatch(member ->
            facts.isManagedElsewhere(member.name())
                ? PlannedWork.hasTurn(facts, member.site())
                : PlannedWork.isDownAsPlanned(facts, member.name())
                    || isLinkOfNewPod(facts, member.name(), finding));
  }

  private static boolean isLinkOfNewPod(Facts facts, String member, Finding finding) {
    return facts.resource().isPresent()
        && finding.getCause().equals(HealthFindings.BROKEN_LINK)
        && facts
            .responses()
            .filter(one -> one.getIdentity().getName().equals(member))
            .anyMatch(one -> MemberHealth.of(one).isExplainedByStartup(finding));
  }
}
