package io.coxswain.operator.assess.membership;

import io.coxswain.operator.assess.MemoryUpdate;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks that a learner is reachable at its peer URL before it is promoted in a multi-site
/// cluster.
///
/// A learner can catch up even with a wrong URL, because members fall back to the address from
/// which a peer has connected. So the operator calls the URL itself, and checks the voters'
/// connections to see that the other sites can reach the learner.
public final class UnreachableLearner {
  private UnreachableLearner() {}

  /// Why this site's learner must not vote although it has caught up; empty if there is no such learner.
  public static Optional<String> describe(ClusterView view) {
    // Skip the check in two cases: an unregistered site still has in-cluster URLs, and the operator
    // calls no peer URLs during a quorum recovery.
    if (!Sites.isRegistered(view) || view.status().openRecovery().isPresent()) {
      return Optional.empty();
    }
    Optional<MemberId> caughtUp = MemoryUpdate.caughtUpLearner(view);
    return view.membersByPod().values().stream()
        .filter(member -> member.hasStarted() && caughtUp.equals(Optional.of(member.memberId())))
        .findFirst()
        .flatMap(learner -> checkUrl(view, learner).or(() -> checkLinks(view, learner)));
  }

  private static Optional<String> checkUrl(ClusterView view, MemberReport.Listed learner) {
    String url = learner.peerUrls().getFirst();
    MemberCallResult<MemberReport> answer = view.sites().responseAt(url);
    if (answer
        .response()
        .filter(report -> report.memberId().equals(learner.memberId()))
        .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s cannot vote until it responds at %s (%s); route that URL to port 2380 of its pod, or correct spec.site.peerURL"
            .formatted(
                learner.name(),
                url,
                answer
                    .response()
                    .map(other -> other.name() + " responds there")
                    .orElseGet(answer::failureReason)));
  }

  private static Optional<String> checkLinks(ClusterView view, MemberReport.Listed learner) {
    Set<MemberId> healthy = Health.of(view).orElseThrow().healthy();
    Set<MemberId> connected =
        view.memberReports()
            .filter(report ->
                report.links().stream()
                    .anyMatch(
                        link -> link.connected() && link.memberId().equals(learner.memberId())))
            .map(MemberReport::memberId)
            .collect(Collectors.toSet());
    List<String> missing =
        view.membership().orElseThrow().members().stream()
            .filter(voter ->
                healthy.contains(voter.memberId()) && !connected.contains(voter.memberId()))
            .map(MemberReport.Listed::nameOrId)
            .sorted()
            .toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s cannot vote until all healthy voters report a connection to %s; if this lasts, check DNS and the network from %s"
                .formatted(
                    learner.name(), learner.peerUrls().getFirst(), String.join(", ", missing)));
  }
}
