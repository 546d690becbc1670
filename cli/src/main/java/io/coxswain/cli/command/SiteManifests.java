package io.coxswain.cli.command;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.client.ClientCredentials;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Generates the Secret and the StoreCluster with which a site joins a running cluster.
///
/// @param names the object names of the new StoreCluster
/// @param wanted the name, peer URL and role of the new site
/// @param replicas the number of members, or null for the default
record SiteManifests(
    Sites existing, ClusterNames names, SiteSpec wanted, @Nullable Integer replicas) {
  /// The spec fields that mean the same in another Kubernetes cluster.
  private static final List<String> PORTABLE =
      List.of(
          "/replicas",
          "/version",
          "/image/repository",
          "/image/tag",
          "/image/digest",
          "/image/pullPolicy",
          "/storage/size",
          "/storage/retention",
          "/timing",
          "/store",
          "/pod/resources",
          "/update",
          "/auth",
          "/tls/authorityTrustDelay");

  private static final List<String> CREDENTIALS =
      List.of(
          ClientCredentials.CA_CERTIFICATE, ClientCredentials.CERTIFICATE, ClientCredentials.KEY);
  private static final int ENDPOINTS_MAX = 16;

  static String secretName(ClusterNames names) {
    return names.name() + "-join";
  }

  /// @param cluster the StoreCluster of an existing site
  String yaml(KubernetesCluster cluster) {
    requireRegistered();
    requireUnused();
    KubernetesSerialization format = cluster.client().getKubernetesSerialization();
    ObjectNode resource = object(StoreCluster.class, names.name());
    ObjectNode spec =
        portableSpec(format.convertValue(existing.resource().getSpec(), JsonNode.class));
    // Pin the version, because the new site's operator may have a different default.
    Optional.ofNullable(KubernetesCluster.status(existing.resource()).version())
        .map(VersionStatus::defaults)
        .filter(_ -> spec.path("version").asText().isEmpty())
        .ifPresent(defaults -> spec.put("version", defaults.version()));
    if (replicas != null || wanted.role() == SiteSpec.Role.TIE_BREAKER) {
      spec.put("replicas", replicas == null ? 1 : replicas);
    }
    spec.set("site", format.convertValue(site(cluster.names()), JsonNode.class));
    resource.set("spec", spec);
    return format.asYaml(secret(cluster)) + format.asYaml(resource);
  }

  /// Until the first site has registered, its members may have URLs that only their own Kubernetes cluster resolves.
  private void requireRegistered() {
    if (existing.status().owner() == null) {
      throw new UserError(
          "%s has not registered as a site yet; its condition SitesHealthy says why. Wait until it"
              + " is Ready, then try again.",
          existing.title());
    }
  }

  private void requireUnused() {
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

  private static ObjectNode portableSpec(JsonNode source) {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    spec.putObject("tls");
    for (String field : PORTABLE) {
      JsonPointer path = JsonPointer.compile(field);
      if (!source.at(path).isMissingNode()) {
        spec.withObject(path.head()).set(path.last().getMatchingProperty(), source.at(path));
      }
    }
    return spec;
  }

  private SiteSpec site(ClusterNames existingNames) {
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

  private ObjectNode secret(KubernetesCluster cluster) {
    String name = cluster.names().peerSecret();
    Secret source = cluster.objects(Secret.class).withName(name).get();
    if (source == null || !source.getData().keySet().containsAll(CREDENTIALS)) {
      throw new UserError(
          "the Secret %s is missing or incomplete. Wait until %s is Ready, then try again.",
          name, cluster.title());
    }
    ObjectNode secret = object(Secret.class, secretName(names));
    ObjectNode data = secret.putObject("data");
    CREDENTIALS.forEach(key -> data.put(key, source.getData().get(key)));
    return secret;
  }

  private ObjectNode object(Class<? extends HasMetadata> kind, String name) {
    ObjectNode object =
        JsonNodeFactory.instance
            .objectNode()
            .put("apiVersion", HasMetadata.getApiVersion(kind))
            .put("kind", HasMetadata.getKind(kind));
    object.putObject("metadata").put("name", name).put("namespace", names.namespace());
    return object;
  }
}
