package io.coxswain.operator.assess.membership;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Two voters between which connections fail or entries do not arrive. [Health] is the leader's
/// view, so it does not show a broken link between two followers.
///
/// A link counts as broken only if a responding member reports it as broken.
public record BrokenLink(MemberId from, MemberId to) {
  /// The broken links among these voters.
  public static List<BrokenLink> findAmong(ClusterView view, Set<MemberId> voters) {
    return view.memberReports()
        .flatMap(report -> Stream.concat(disconnectedLinks(report), diagnosedLinks(report)))
        .filter(link -> voters.contains(link.from) && voters.contains(link.to))
        .distinct()
        .toList();
  }

  boolean connects(MemberId one, MemberId other) {
    return (from.equals(one) && to.equals(other)) || (from.equals(other) && to.equals(one));
  }

  private static Stream<BrokenLink> disconnectedLinks(MemberReport report) {
    return report.links().stream()
        .filter(link -> !link.connected())
        .map(link -> new BrokenLink(report.memberId(), link.memberId()));
  }

  private static Stream<BrokenLink> diagnosedLinks(MemberReport report) {
    return report.health().reported().getBrokenLinksList().stream()
        .map(
            pair -> new BrokenLink(new MemberId(pair.getOneId()), new MemberId(pair.getOtherId())));
  }
}
