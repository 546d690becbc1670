package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.SecretTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An existing Kubernetes object whose name this cluster uses.
///
/// @param ownerUid the UID of its controller, or of the StoreCluster in a retained Secret's label
/// @param orphan whether it has this cluster's label but no owner reference, like a retained Secret
///     or an object left by `--cascade=orphan`
/// @param appliedHash the hash of the content that the operator last applied
/// @param arguments the container arguments, if it is a Deployment
/// @param data its entries, if it is a ConfigMap
/// @param loadBalancerHosts the IP addresses and DNS names of its load balancer, if it is a Service
/// @param publicLoadBalancer whether it is a Service that the whole internet can reach
/// @param keptPodTemplate see [ClusterNames#POD_TEMPLATE_ANNOTATION]
/// @param userSecretMetadata the labels and annotations of a user's Secret, without the applied hash
public record ObjectView(
    String kind,
    String name,
    String uid,
    String resourceVersion,
    Optional<String> ownerUid,
    boolean orphan,
    Optional<String> appliedHash,
    List<String> arguments,
    Map<String, String> data,
    List<String> loadBalancerHosts,
    boolean publicLoadBalancer,
    Optional<String> keptPodTemplate,
    Optional<SecretTemplateSpec> userSecretMetadata) {
  /// Creates the view of an object that is neither a ConfigMap nor a Service.
  public ObjectView(
      String kind,
      String name,
      String uid,
      String resourceVersion,
      Optional<String> ownerUid,
      boolean orphan,
      Optional<String> appliedHash,
      List<String> arguments) {
    this(
        kind,
        name,
        uid,
        resourceVersion,
        ownerUid,
        orphan,
        appliedHash,
        arguments,
        Map.of(),
        List.of(),
        false,
        Optional.empty(),
        Optional.empty());
  }

  public Key key() {
    return new Key(kind, name);
  }

  /// Identifies an object among those of one cluster.
  public record Key(String kind, String name) {}
}
