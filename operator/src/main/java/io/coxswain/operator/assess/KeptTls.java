package io.coxswain.operator.assess;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LoadBalancers;
import io.coxswain.operator.view.Transport;
import java.util.Optional;

/// The reasons for which a running cluster keeps TLS although its spec asks for less.
public enum KeptTls {
  AUTH_IS_ON(
      "spec.tls is missing, but the members keep TLS because authentication is on: put spec.tls"
          + " and spec.auth back. To do without TLS, turn authentication off first"
          + " (docs/security.md#users)"),
  PUBLIC_LOAD_BALANCER(
      "the members accept only TLS, because the load balancer would take plaintext from the whole"
          + " internet: "
          + PlaintextExposure.RESTRICT_LOAD_BALANCER),
  PLAINTEXT_NOT_CHOSEN(
      "spec.tls is missing, but the members keep TLS because the spec does not ask for plaintext:"
          + " put spec.tls back, or set spec.plaintext to true");

  private final String message;

  KeptTls(String message) {
    this.message = message;
  }

  /// Why the members keep TLS, and what to do.
  public String message() {
    return message;
  }

  /// Empty if the members may follow the spec.
  public static Optional<KeptTls> reason(ClusterView view) {
    Transport asked = Transport.of(view.spec());
    Transport present = Encryption.lastTransport(view).orElse(Transport.PLAINTEXT);
    if (!asked.acceptsTls() && present.acceptsTls() && RequiredAuth.isInForce(view)) {
      return Optional.of(AUTH_IS_ON);
    }
    if (present.acceptsPlaintextClients() || !asked.acceptsPlaintextClients()) {
      return Optional.empty();
    }
    if (LoadBalancers.isPublic(view.spec().wantedClientService())) {
      return Optional.of(PUBLIC_LOAD_BALANCER);
    }
    return Optional.of(PLAINTEXT_NOT_CHOSEN).filter(_ -> !view.spec().choosesTransport());
  }
}
