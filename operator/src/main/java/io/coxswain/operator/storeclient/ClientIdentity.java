package io.coxswain.operator.storeclient;

import io.coxswain.client.ClientCredentials;

/// The client-side TLS material for connections to members, as PEM.
///
/// @param serverName the DNS name that the member's certificate must match, whichever address is
///     dialled
/// @param trusted the CA bundle that verifies the member's certificate
/// @param certificate the client certificate
/// @param key the client's private key
public record ClientIdentity(String serverName, String trusted, String certificate, String key) {
  ClientCredentials credentials() {
    return ClientCredentials.forServer(serverName, trusted, certificate, key);
  }

  /// Shows the server name and omits the private key.
  @Override
  public String toString() {
    return "identity for " + serverName;
  }
}
