package io.coxswain.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Generates the Secret and the StoreCluster with which a site joins a running cluster.
///
/// @param names the object names of the new StoreCluster
/// @param wanted the name, peer URL and role of the new site
/// @param replicas the number of members, or null for the default
record SiteManifests(
    Sites existing, ClusterNames names, SiteSpec wanted, @Nullable Integer replicas) {

  private static final int ENDPOINTS_MAX = 16;

  static String secretName(ClusterNames names) {
    return names.name() + "-join";
  }

  /// @param cluster the StoreCluster of an existing site
  String renderYaml(KubernetesCluster cluster) {
    requireFirstSiteRegistered();
    requireNamesAndPeerUrlUnused();
    KubernetesSerialization format = cluster.client().getKubernetesSerialization();
    Manifests manifests = new Manifests(cluster, names.namespace());
    ObjectNode spec = manifests.portableSpec(existing.resource());
    if (replicas != null || wanted.role() == SiteSpec.Role.TIE_BREAKER) {
      spec.put("replicas", replicas == null ? 1 : replicas);
    }
    spec.set("site", format.convertValue(buildSiteSpec(cluster.names()), JsonNode.class));
    return manifests.renderSecretCopy(cluster.names().peerSecret(), secretName(names))
        + manifests.renderStoreCluster(names.name(), spec);
  }

  /// Throws if the first site has not registered yet. Until it has, its members may have peer URLs
  /// that resolve only in their own Kubernetes cluster.
  private void requireFirstSiteRegistered() {
    if (existing.status().owner() == null) {
      throw new UserError(
          "%s has not registered as a site yet; its condition SitesHealthy says why. Wait until it"
              + " is Ready, then try again.",
          existing.title());
    }
  }

  private void requireNamesAndPeerUrlUnused() {
    if (wanted.name().equals(existing.own().name())
        || existing.otherSites().contains(wanted.name())) {
      throw new UserError(
          "%s already has a site %s. Set another --site.", existing.title(), wanted.name());
    }
    for (SitesStatus.Member member : existing.status().knownMembers()) {
      if (names.ordinal(member.name()).isPresent()) {
        throw new UserError(
            "the name %s is taken: the cluster has a member %s. Set another --name.",
            names.name(), member.name());
      }
      if (member.peerURL().equals(wanted.peerUrlOf(names.pod(0), 0))) {
        throw new UserError(
            "%s is the peer URL of %s. Set another --peer-url.", member.peerURL(), member.name());
      }
    }
  }

  private SiteSpec buildSiteSpec(ClusterNames existingNames) {
    List<String> endpoints =
        existing.status().knownMembers().stream()
            .map(SitesStatus.Member::peerURL)
            .limit(ENDPOINTS_MAX)
            .toList();
    return wanted
        .withPeerCertificateName(
            Objects.requireNonNullElse(
                existing.own().peerCertificateName(), existingNames.peerHost()))
        .withJoin(new SiteSpec.Join(endpoints, secretName(names)))
        .withLeave(null);
  }
}
