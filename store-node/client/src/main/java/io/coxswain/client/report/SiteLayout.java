package io.coxswain.client.report;

import io.coxswain.api.admin.MembershipStatus;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.site.MemberSite;
import io.coxswain.api.site.Site;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The names and sites of the members in a member list.
public record SiteLayout(MembershipStatus membership) {
  /// Returns the member's name, or its hex ID if it has never started.
  public static String nameOf(Member member) {
    return member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
  }

  /// Returns the member's site, or the default instance if it has none or has not published it yet.
  public Site siteOf(long memberId) {
    return membership.getSitesList().stream()
        .filter(one -> one.getMemberId() == memberId)
        .map(MemberSite::getSite)
        .findFirst()
        .orElse(Site.getDefaultInstance());
  }

  /// The voters grouped and sorted by site name, which is empty for voters without a site.
  public Map<String, List<Member>> votersBySite() {
    return membership.getMembersList().stream()
        .filter(member -> !member.getIsLearner())
        .collect(
            Collectors.groupingBy(
                member -> siteOf(member.getID()).getName(), TreeMap::new, Collectors.toList()));
  }

  /// Says which sites the quorum depends on.
  public String describeFaultTolerance() {
    Map<String, List<Member>> voters = votersBySite();
    int all = voters.values().stream().mapToInt(List::size).sum();
    String critical =
        voters.entrySet().stream()
            .filter(site -> !site.getKey().isEmpty() && all - site.getValue().size() <= all / 2)
            .map(Map.Entry::getKey)
            .collect(Collectors.joining(" or "));
    if (!critical.isEmpty()) {
      return "the cluster loses its quorum if %s fails".formatted(critical);
    }
    return voters.containsKey("")
        ? "unknown whether the quorum survives the loss of a site, because a voter has none"
        : "the quorum survives the loss of any one site";
  }
}
