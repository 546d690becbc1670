package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StoreCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A StoreCluster that is one site of a cluster, and what its operator has reported about all sites.
record Sites(String title, StoreCluster resource, SiteSpec own, SitesStatus status) {
  static Sites of(KubernetesCluster cluster) {
    StoreCluster resource = cluster.fetchStoreCluster();
    SiteSpec own = resource.getSpec().site();
    if (own == null) {
      throw new UserError("%s has no spec.site. See docs/sites.md.", cluster.displayName());
    }
    SitesStatus status = KubernetesCluster.status(resource).sites();
    if (status == null || status.knownMembers().isEmpty()) {
      throw new UserError(
          "%s has no status.sites yet. Wait until it is Ready, then try again.",
          cluster.displayName());
    }
    return new Sites(cluster.displayName(), resource, own, status);
  }

  /// Returns the members of all sites, or an empty list if the StoreCluster has no `status.sites`.
  static List<SitesStatus.Member> members(StoreCluster resource) {
    return Optional.ofNullable(KubernetesCluster.status(resource).sites())
        .map(SitesStatus::knownMembers)
        .orElse(List.of());
  }

  List<String> membersOf(String site) {
    return status.knownMembers().stream()
        .filter(member -> site.equals(member.site()))
        .map(SitesStatus.Member::name)
        .toList();
  }

  /// Throws if `site` names this StoreCluster's own site. Unknown names are left for the operator
  /// to reject, because the status does not list sites that have no members.
  void requireOtherSite(String site, String hint) {
    if (site.equals(own.name())) {
      throw new UserError("%s is the site of %s itself. %s", site, title, hint);
    }
  }

  /// The other sites that have members.
  List<String> otherSites() {
    return status.knownMembers().stream()
        .flatMap(member -> Stream.ofNullable(member.site()))
        .filter(site -> !site.equals(own.name()))
        .distinct()
        .sorted()
        .toList();
  }
}
