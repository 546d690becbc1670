package io.coxswain.operator.assess;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A voter that reports that it cannot connect to another voter. The leader's view of [Health] does not show this for two followers.
///
/// Only a report counts. A member that does not respond to the operator, or reports no links, has no broken link.
public record BrokenLink(MemberId from, MemberId to) {
  /// The first broken link among these voters.
  public static Optional<BrokenLink> among(ClusterView view, Set<MemberId> voters) {
    return Stream.concat(
            view.membersByPod().keySet().stream().flatMap(pod -> view.report(pod).stream()),
            view.remoteReports())
        .filter(report -> voters.contains(report.memberId()))
        .flatMap(report ->
            report.links().stream()
                .filter(link -> !link.connected())
                .map(MemberReport.Link::memberId)
                .filter(voters::contains)
                .map(to -> new BrokenLink(report.memberId(), to)))
        .findFirst();
  }
}
