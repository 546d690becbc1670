package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.ClientServiceSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LoadBalancers;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.Transport;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A spec whose client Service accepts plaintext connections from outside Kubernetes.
///
/// @param unrestricted whether the Service is a load balancer that the whole internet can reach
public record PlaintextExposure(boolean unrestricted, String message) {
  /// How to get a load balancer that may take plaintext.
  public static final String RESTRICT_LOAD_BALANCER =
      "list your clients' networks in spec.clientService.loadBalancerSourceRanges, or make the load"
          + " balancer internal with your provider's annotation in spec.clientService.annotations";

  public static Optional<PlaintextExposure> of(StoreClusterSpec spec) {
    ClientServiceSpec service = spec.wantedClientService();
    String type = Objects.requireNonNullElse(service.type(), "ClusterIP");
    if (!Transport.of(spec).acceptsPlaintextClients() || type.equals("ClusterIP")) {
      return Optional.empty();
    }
    return Optional.of(
        new PlaintextExposure(
            LoadBalancers.isPublic(service),
            "spec.clientService.type is %s and %s: %s"
                .formatted(
                    type,
                    spec.tls() == null ? "spec.tls is not set" : "spec.tls.allowPlaintext is true",
                    spec.wantsAuthOn()
                        ? "passwords and keys can cross the network unencrypted"
                        : "anyone who can reach the Service can read and write all keys")));
  }

  /// Whether the spec asks for a public load balancer that must not be created, because a member
  /// accepts plaintext clients or is about to. A running cluster keeps the one that it has.
  public static boolean holdsBackLoadBalancer(ClusterView view) {
    boolean exists =
        view.hasFormed()
            && view.object("Service", view.names().clientService())
                .filter(ObjectView::publicLoadBalancer)
                .isPresent();
    return LoadBalancers.isPublic(view.spec().wantedClientService())
        && !exists
        && Stream.concat(
                Encryption.presentTransports(view), Stream.of(Encryption.nextPodTransport(view)))
            .anyMatch(Transport::acceptsPlaintextClients);
  }
}
