package io.coxswain.operator.storeclient;

import java.util.Optional;

/// The address at which the operator calls a member.
///
/// @param identity the operator's TLS identity, or empty for a plaintext connection
public record Endpoint(String host, int port, Optional<ClientIdentity> identity) {
  public Endpoint {
    if (host.isBlank() || port < 1 || port > 65_535) {
      throw new IllegalArgumentException("invalid endpoint: '%s' port %d".formatted(host, port));
    }
  }

  /// Creates a plaintext endpoint.
  public Endpoint(String host, int port) {
    this(host, port, Optional.empty());
  }
}
