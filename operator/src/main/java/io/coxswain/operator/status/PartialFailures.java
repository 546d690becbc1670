package io.coxswain.operator.status;

import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.HealthFindings;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the findings about sick voters and broken links for the status. Members report such
/// findings immediately, even when a peer is merely starting or stopping. The operator therefore
/// omits brief findings, and findings that a pod's state explains.
final class PartialFailures {
  private static final Duration DURATION_MIN = Duration.ofSeconds(5);

  /// The health findings that are listed first, because they can cause the problems in the leader's
  /// diagnosis. Other health findings may be mere symptoms, and are listed after the diagnosis.
  private static final Set<String> ROOT_CAUSES =
      Set.of(HealthFindings.WRONG_MTU, HealthFindings.DISK_FULL, HealthFindings.SLOW_DISK);

  private final ClusterView view;
  private final List<MemberReport> reports;
  private final List<Tuning.Finding> findings;

  PartialFailures(ClusterView view) {
    this.view = view;
    this.reports = reports(view);
    this.findings =
        HealthFindings.union(reports.stream().map(report -> report.health().reported())).stream()
            .filter(this::isShown)
            .map(Tuning.Finding::of)
            .toList();
  }

  /// Merges the health findings with those of the leader's diagnosis, harmful ones first.
  List<Tuning.Finding> mergeWithDiagnosis(Optional<Tuning> diagnosis) {
    Set<List<String>> seen = new HashSet<>();
    return Stream.of(
            findings.stream().filter(one -> ROOT_CAUSES.contains(one.cause())).toList(),
            diagnosis.map(Tuning::findings).orElse(List.of()),
            findings)
        .flatMap(List::stream)
        .sorted(Comparator.comparing(one -> !one.harmful()))
        .filter(one -> seen.add(List.of(one.cause(), one.culprit())))
        .limit(Tuning.FINDINGS_MAX)
        .toList();
  }

  /// The end of a condition's message, which names each cause and culprit. Empty without findings.
  String describeCauses() {
    return describe("; findings: ", findings);
  }

  boolean hasCause(Reason cause) {
    return findings.stream().anyMatch(one -> one.cause().equals(cause.pascalCase()));
  }

  static String describe(String prefix, List<Tuning.Finding> findings) {
    return findings.isEmpty()
        ? ""
        : findings.stream()
            .collect(
                Collectors.groupingBy(
                    Tuning.Finding::cause,
                    LinkedHashMap::new,
                    Collectors.mapping(Tuning.Finding::culprit, Collectors.joining(", "))))
            .entrySet()
            .stream()
            .map(cause -> "%s (%s)".formatted(cause.getKey(), cause.getValue()))
            .collect(Collectors.joining(", ", prefix, ""));
  }

  /// The member reports to take findings from. The list is empty while most voters are down,
  /// because the remaining members would be reported as cut off.
  private static List<MemberReport> reports(ClusterView view) {
    if (!view.bootstrapped()) {
      return List.of();
    }
    if (view.confirmedLeader().isPresent()) {
      return view.memberReports().toList();
    }
    List<MemberReport> local =
        view.pods().keySet().stream().flatMap(pod -> view.report(pod).stream()).toList();
    int voters = Optional.ofNullable(view.status().votingMembers()).orElse(view.pods().size());
    return QuorumMath.canCommit(voters, local.size()) && !PlannedStarts.isPlannedOutage(view)
        ? local
        : List.of();
  }

  private boolean isShown(io.coxswain.api.telemetry.Finding finding) {
    if (finding.getPendingMillis() < DURATION_MIN.toMillis()) {
      return false;
    }
    if (finding.getCause().equals(HealthFindings.WRITES_STALLED)) {
      // Report stalled writes only if there is a leader. Otherwise the reason NoLeader already
      // covers them.
      return view.confirmedLeader()
          .filter(leader -> !leader.report().health().reported().getLeaderWorks())
          .isPresent();
    }
    // Report an unreachable member only if it responds to the operator. Otherwise the other
    // conditions already report it.
    boolean needsResponse = finding.getCause().equals(HealthFindings.MEMBER_UNREACHABLE);
    return HealthFindings.culprits(finding).stream()
        .allMatch(name ->
            isActiveVoter(name)
                && reports.stream()
                    .filter(report -> report.name().equals(name))
                    .findFirst()
                    .map(report -> !report.health().isExplainedByStartup(finding))
                    .orElse(!needsResponse));
  }

  private boolean isActiveVoter(String name) {
    PodView pod = view.pods().get(name);
    return (pod == null || (pod.running() && !pod.deleting()))
        && view.membership().orElse(reports.getFirst().membership()).members().stream()
            .anyMatch(member -> member.name().equals(name) && !member.learner());
  }
}
