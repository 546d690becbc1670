package io.coxswain.operator.assess;

import io.coxswain.api.site.Turn;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SiteUrls;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Derives the sites of a cluster and their members from the confirmed leader's report, or from the
/// status if there is no confirmed leader.
public final class Sites {
  private Sites() {}

  /// This site's name; the empty string if `spec.site` is not set.
  public static String localSiteName(ClusterView view) {
    return view.site().map(SiteSpec::name).orElse("");
  }

  /// The record that all sites share in the store; empty unless a quorum has just confirmed that it
  /// is current.
  public static Optional<SiteRecord> confirmedRecord(ClusterView view) {
    return view.confirmedLeader().flatMap(_ -> view.sites().record());
  }

  /// Whether the sites' record lists this StoreCluster's UID.
  public static boolean isRegistered(ClusterView view) {
    return view.sites()
        .record()
        .flatMap(record -> record.site(localSiteName(view)))
        .filter(site -> site.getUid().equals(view.uid()))
        .isPresent();
  }

  /// The members of all sites; empty without `spec.site`.
  public static List<SitesStatus.Member> members(ClusterView view) {
    if (view.site().isEmpty()) {
      return List.of();
    }
    return view.membership()
        .map(list ->
            list.members().stream()
                .map(member -> toStatusEntry(view, member))
                .sorted(Comparator.comparing(SitesStatus.Member::name))
                .toList())
        .orElseGet(() -> SiteUrls.recordedMembers(view));
  }

  private static SitesStatus.Member toStatusEntry(ClusterView view, MemberReport.Listed member) {
    Optional<String> pod = view.podOf(member);
    String site = pod.isPresent() ? localSiteName(view) : member.site().getName();
    return new SitesStatus.Member(
        pod.orElseGet(member::nameOrId),
        site.isEmpty() ? null : site,
        member.peerUrls().getFirst());
  }

  public static List<SitesStatus.Member> localMembers(ClusterView view) {
    return members(view).stream()
        .filter(member -> localSiteName(view).equals(member.site()))
        .toList();
  }

  /// The members that belong to another site, according to the site name that they have published.
  public static List<SitesStatus.Member> remoteMembers(ClusterView view) {
    return members(view).stream()
        .filter(member -> member.site() != null && !localSiteName(view).equals(member.site()))
        .toList();
  }

  public static boolean hasMembers(ClusterView view, String site) {
    return members(view).stream().anyMatch(member -> site.equals(member.site()));
  }

  /// The members of other sites that do not respond to the operator, each with the reason.
  public static List<String> unresponsiveMembers(ClusterView view) {
    return remoteMembers(view).stream()
        .filter(member -> view.sites().responseAt(member.peerURL()).response().isEmpty())
        .map(member ->
            "%s in site %s (%s)"
                .formatted(
                    member.name(),
                    member.site(),
                    view.sites().responseAt(member.peerURL()).failureReason()))
        .toList();
  }

  /// The listed members that belong neither to this StoreCluster nor to another site. With
  /// `spec.site`, learners are excluded, because a new learner has not published its site yet.
  public static List<MemberReport.Listed> unmanagedMembers(ClusterView view) {
    return view.nonLocalMembers().stream()
        .filter(member ->
            view.site().isEmpty() || (member.site().getName().isEmpty() && !member.learner()))
        .toList();
  }

  /// Whether another site has members, or may add one at any time.
  public static boolean isMultiSite(ClusterView view) {
    return !remoteMembers(view).isEmpty()
        || view.sites()
            .record()
            .flatMap(record -> record.sitesOtherThan(localSiteName(view)).findAny())
            .isPresent();
  }

  /// The turn in progress, which is one site's permission to stop a voter. A turn held by a site
  /// without members is ignored.
  public static Optional<Turn> currentTurn(ClusterView view) {
    return confirmedRecord(view)
        .map(record -> record.content().getTurn())
        .filter(turn -> turn.getState() != Turn.State.ENDED && hasMembers(view, turn.getSite()));
  }

  /// Whether this site may stop a voter.
  public static boolean hasOpenTurn(ClusterView view) {
    return currentTurn(view)
        .filter(turn ->
            turn.getSite().equals(localSiteName(view)) && turn.getState() == Turn.State.OPEN)
        .isPresent();
  }
}
