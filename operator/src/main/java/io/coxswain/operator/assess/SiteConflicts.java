package io.coxswain.operator.assess;

import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Finds the reasons why a StoreCluster must not act as the site in its `spec.site`.
public final class SiteConflicts {
  private SiteConflicts() {}

  /// A message if another StoreCluster has registered this site's name or has the same pod names.
  public static Optional<String> describeNameConflict(ClusterView view) {
    String name = Sites.localSiteName(view);
    return view.sites()
        .record()
        .flatMap(record ->
            record
                .sitesOtherThan(name)
                .filter(other -> other.getStoreCluster().equals(view.names().name()))
                .findFirst()
                .map(other ->
                    "the StoreCluster of site %s is also named %s, so their members would have the same names; create this one again under another name"
                        .formatted(other.getName(), other.getStoreCluster()))
                .or(() ->
                    record
                        .site(name)
                        .filter(site -> !site.getUid().equals(view.uid()) && !hasData(view))
                        .filter(site -> !site.getGivenUp() || hasListedMembers(view, name))
                        .map(_ ->
                            "another StoreCluster has registered as site %s; choose another site name, or, if that one is permanently gone, create a StoreTask with giveUpSite in another site"
                                .formatted(name))));
  }

  /// A message if the other sites have abandoned this one with `giveUpSite`.
  public static Optional<String> describeGivenUpSite(ClusterView view) {
    return view.sites()
        .record()
        .flatMap(record -> record.site(Sites.localSiteName(view)))
        .filter(site -> site.getGivenUp() && site.getUid().equals(view.uid()))
        .map(site ->
            "site %s was given up; once the other sites are Ready, delete this StoreCluster and its PVCs, and add the site again if you need it"
                .formatted(site.getName()));
  }

  /// Whether a PVC holds a member's data. A recreated StoreCluster that has adopted the site's PVCs
  /// may take over the site's registration.
  private static boolean hasData(ClusterView view) {
    return view.volumes().values().stream().anyMatch(volume -> volume.memberId().isPresent());
  }

  private static boolean hasListedMembers(ClusterView view, String site) {
    return view.sites().answers().values().stream()
        .flatMap(answer -> answer.response().stream())
        .flatMap(report -> report.membership().members().stream())
        .anyMatch(member -> member.isInSite(site));
  }
}
