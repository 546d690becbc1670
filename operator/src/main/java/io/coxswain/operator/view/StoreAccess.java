package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.ClientIdentity;
import io.coxswain.operator.storeclient.Endpoint;
import java.util.Map;
import java.util.Optional;

/// How the operator reaches the members of one cluster.
///
/// @param identity what it shows to members that take TLS; empty: it has no certificate
public record StoreAccess(Optional<ClientIdentity> identity) {
  /// Without certificates.
  public static final StoreAccess PLAINTEXT = new StoreAccess(Optional.empty());

  /// @param secrets those of the cluster, by name
  public static StoreAccess of(ClusterNames names, Map<String, SecretView> secrets) {
    return new StoreAccess(
        Optional.ofNullable(secrets.get(names.operatorSecret()))
            // A damaged one is made anew.
            .flatMap(secret -> identity(secret, names.clientHost())));
  }

  /// A peer port, whose certificate must have the URL's host, as it must for members. Empty if the URL or the Secret is unusable.
  public static Optional<Endpoint> peer(String url, SecretView secret) {
    return SiteUrls.parse(url)
        .map(plain -> new Endpoint(plain.host(), plain.port(), identity(secret, plain.host())))
        .filter(endpoint -> endpoint.identity().isPresent());
  }

  private static Optional<ClientIdentity> identity(SecretView secret, String serverName) {
    return secret
        .keyed()
        .filter(_ -> !secret.trusted().isEmpty())
        .map(_ ->
            new ClientIdentity(
                serverName,
                secret.entry(SecretView.TRUSTED),
                secret.entry(SecretView.CERTIFICATE),
                secret.entry(SecretView.KEY)));
  }

  /// Where a pod's member answers; empty while its container does not run.
  public Optional<Endpoint> endpoint(PodView pod) {
    return pod.running()
        ? pod.address()
            .map(address ->
                new Endpoint(
                    address,
                    ClusterNames.CLIENT_PORT,
                    identity.filter(_ -> pod.template().transport().takesTls())))
        : Optional.empty();
  }
}
