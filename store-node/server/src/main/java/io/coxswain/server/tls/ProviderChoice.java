package io.coxswain.server.tls;

import io.coxswain.server.world.Clock;
import io.coxswain.server.world.RecentKeys;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.time.Duration;

/// Chooses the TLS implementation for a connection. Thread-safe.
///
/// BoringSSL takes a quarter less CPU for a call, but only the JDK accepts P-521 and Ed25519 keys. A client reveals its key after the choice,
/// so a host whose handshake may have failed over its key gets the JDK for a while. Once such a key has been verified, everybody does.
final class ProviderChoice {
  private static final int HOSTS_MAX = 256;

  /// Longer than gRPC's longest wait between two attempts.
  private static final Duration REMEMBERED = Duration.ofMinutes(5);

  private final RecentKeys failedHosts;
  private volatile boolean keySeen;

  ProviderChoice(Clock clock) {
    this.failedHosts = new RecentKeys(clock, REMEMBERED, HOSTS_MAX);
  }

  SslProvider forOutgoing(Material material) {
    return OpenSsl.isAvailable() && !keySeen && !material.needsJdk()
        ? SslProvider.OPENSSL
        : SslProvider.JDK;
  }

  SslProvider forIncoming(Material material, String host) {
    return failedHosts.contains(host) ? SslProvider.JDK : forOutgoing(material);
  }

  void failed(String host, HandshakeFailure failure) {
    if (failure.suggestsOtherKeyType()) {
      var _ = failedHosts.add(host);
    }
  }

  void verified(X509Certificate leaf) {
    if (KeyType.needsJdk(leaf)) {
      keySeen = true;
    }
  }
}
