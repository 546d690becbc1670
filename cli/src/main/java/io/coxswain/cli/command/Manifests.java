package io.coxswain.cli.command;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.client.ClientCredentials;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Copies the objects of a StoreCluster as YAML for another site.
///
/// @param namespace the namespace of the copies
record Manifests(KubernetesCluster cluster, String namespace) {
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

  /// Copies the spec fields that mean the same in another Kubernetes cluster.
  ///
  /// @param extraFields the JSON pointers of further fields to copy
  ObjectNode portableSpec(StoreCluster resource, String... extraFields) {
    JsonNode source = serialization().convertValue(resource.getSpec(), JsonNode.class);
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    spec.putObject("tls");
    for (String field : Stream.concat(PORTABLE.stream(), Stream.of(extraFields)).toList()) {
      JsonPointer path = JsonPointer.compile(field);
      if (!source.at(path).isMissingNode()) {
        spec.withObject(path.head()).set(path.last().getMatchingProperty(), source.at(path));
      }
    }
    // Pin the version, because the other site's operator may have a different default.
    Optional.ofNullable(KubernetesCluster.status(resource).version())
        .map(VersionStatus::defaults)
        .filter(_ -> spec.path("version").asText().isEmpty())
        .ifPresent(defaults -> spec.put("version", defaults.version()));
    return spec;
  }

  String renderStoreCluster(String name, ObjectNode spec) {
    ObjectNode resource = newManifest(StoreCluster.class, name);
    resource.set("spec", spec);
    return serialization().asYaml(resource);
  }

  /// Copies the certificate, the key and the CAs of a Secret.
  String renderSecretCopy(String original, String name) {
    Secret source = cluster.resourceClient(Secret.class).withName(original).get();
    if (source == null || !source.getData().keySet().containsAll(CREDENTIALS)) {
      throw new UserError(
          "the Secret %s is missing or incomplete. Wait until %s is Ready, then try again.",
          original, cluster.displayName());
    }
    ObjectNode secret = newManifest(Secret.class, name);
    ObjectNode data = secret.putObject("data");
    CREDENTIALS.forEach(key -> data.put(key, source.getData().get(key)));
    return serialization().asYaml(secret);
  }

  private KubernetesSerialization serialization() {
    return cluster.client().getKubernetesSerialization();
  }

  private ObjectNode newManifest(Class<? extends HasMetadata> kind, String name) {
    ObjectNode object =
        JsonNodeFactory.instance
            .objectNode()
            .put("apiVersion", HasMetadata.getApiVersion(kind))
            .put("kind", HasMetadata.getKind(kind));
    object.putObject("metadata").put("name", name).put("namespace", namespace);
    return object;
  }
}
