package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.ClientServiceSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A client Service that accepts plaintext connections from outside Kubernetes.
///
/// @param type `LoadBalancer` or `NodePort`
/// @param unrestricted whether the Service is a load balancer that no NetworkPolicy, source range or
///     annotation shields from the internet
public record PlaintextExposure(String type, boolean unrestricted) {
  private static final String LOAD_BALANCER = "LoadBalancer";

  public static Optional<PlaintextExposure> of(StoreClusterSpec spec) {
    ClientServiceSpec service = spec.wantedClientService();
    String type = Objects.requireNonNullElse(service.type(), "ClusterIP");
    if (spec.tls() != null || !(LOAD_BALANCER.equals(type) || "NodePort".equals(type))) {
      return Optional.empty();
    }
    boolean restricted =
        spec.wantedNetworkPolicy().wanted() || isInternal(service) || hasSourceRanges(service);
    return Optional.of(new PlaintextExposure(type, type.equals(LOAD_BALANCER) && !restricted));
  }

  private static boolean hasSourceRanges(ClientServiceSpec service) {
    List<String> ranges = Objects.requireNonNullElse(service.loadBalancerSourceRanges(), List.of());
    return !ranges.isEmpty() && ranges.stream().noneMatch(range -> range.endsWith("/0"));
  }

  /// Whether an annotation makes the load balancer internal or limits its source ranges. Each cloud
  /// provider has its own annotation, with `internal` at the end of the key or as the value.
  private static boolean isInternal(ClientServiceSpec service) {
    return Stream.ofNullable(service.annotations())
        .flatMap(annotations -> annotations.entrySet().stream())
        .anyMatch(PlaintextExposure::restrictsAccess);
  }

  private static boolean restrictsAccess(Map.Entry<String, String> annotation) {
    String key = annotation.getKey();
    String value = annotation.getValue().toLowerCase(Locale.ROOT);
    return value.equals("internal")
        || (key.endsWith("internal") && !value.equals("false"))
        || (key.endsWith("load-balancer-source-ranges") && !value.contains("/0"));
  }

  public String message() {
    return "spec.clientService.type is %s and spec.tls is not set: anyone who can reach the Service can read and write all keys"
        .formatted(type);
  }
}
