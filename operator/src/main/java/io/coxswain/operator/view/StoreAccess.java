package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.ClientIdentity;
import io.coxswain.operator.storeclient.Endpoint;
import java.util.Map;
import java.util.Optional;

/// How the operator connects to the members of one cluster.
///
/// @param identity the client certificate for members that accept TLS; empty if there is none
public record StoreAccess(Optional<ClientIdentity> identity) {
  /// Access without a client certificate.
  public static final StoreAccess PLAINTEXT = new StoreAccess(Optional.empty());

  /// @param secrets the cluster's Secrets, by name
  public static StoreAccess of(ClusterNames names, Map<String, SecretView> secrets) {
    return new StoreAccess(
        Optional.ofNullable(secrets.get(names.operatorSecret()))
            // If the Secret is corrupt, the operator has no client certificate until the Secret is
            // reissued.
            .flatMap(secret -> readIdentity(secret, names.clientHost())));
  }

  /// The endpoint of a peer URL. Like a member, the operator requires the peer's certificate to
  /// name the URL's host. Empty if the URL or the Secret is unusable.
  public static Optional<Endpoint> peerEndpoint(String url, SecretView secret) {
    return SiteUrls.parse(url)
        .map(plain -> new Endpoint(plain.host(), plain.port(), readIdentity(secret, plain.host())))
        .filter(endpoint -> endpoint.identity().isPresent());
  }

  private static Optional<ClientIdentity> readIdentity(SecretView secret, String serverName) {
    return secret
        .keyedCertificate()
        .filter(_ -> !secret.trustedCas().isEmpty())
        .map(_ ->
            new ClientIdentity(
                serverName,
                secret.entry(SecretView.TRUSTED),
                secret.entry(SecretView.CERTIFICATE),
                secret.entry(SecretView.KEY)));
  }

  /// The client endpoint of a pod's member; empty while its container is not running.
  public Optional<Endpoint> clientEndpoint(PodView pod) {
    return pod.running()
        ? pod.address()
            .map(address ->
                new Endpoint(
                    address,
                    ClusterNames.CLIENT_PORT,
                    identity.filter(_ -> pod.template().transport().acceptsTls())))
        : Optional.empty();
  }
}
