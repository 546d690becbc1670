package io.coxswain.server.base.tls;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.RecentKeys;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.time.Duration;

/// Chooses the TLS implementation for a connection. Thread-safe.
///
/// BoringSSL uses a quarter less CPU per call, but only the JDK accepts P-521 and Ed25519 keys, and
/// keys whose usage lacks `digitalSignature`. A client's key is unknown when the choice is made, so a
/// host whose handshake may have failed because of it gets the JDK for a while. Once such a key has
/// been verified, all connections use the JDK.
final class ProviderChoice {
  private static final int HOSTS_MAX = 256;

  /// How long a host's connections use the JDK provider after a failed handshake. This exceeds
  /// gRPC's maximum reconnect backoff.
  private static final Duration JDK_FALLBACK_DURATION = Duration.ofMinutes(5);

  private final RecentKeys failedHosts;
  private volatile boolean keySeen;

  ProviderChoice(Clock clock) {
    this.failedHosts = new RecentKeys(clock, JDK_FALLBACK_DURATION, HOSTS_MAX);
  }

  SslProvider forOutgoing(TlsMaterial material) {
    return OpenSsl.isAvailable() && !keySeen && !material.needsJdkProvider()
        ? SslProvider.OPENSSL
        : SslProvider.JDK;
  }

  SslProvider forIncoming(TlsMaterial material, String host) {
    return failedHosts.contains(host) ? SslProvider.JDK : forOutgoing(material);
  }

  void onHandshakeFailed(String host, HandshakeFailure failure) {
    if (failure.mayBeUnsupportedKeyType()) {
      var _ = failedHosts.add(host);
    }
  }

  void onVerified(X509Certificate leaf) {
    if (KeyType.needsJdkProvider(leaf) || lacksSignatureUsage(leaf)) {
      keySeen = true;
    }
  }

  /// Whether the certificate has a key usage without `digitalSignature`.
  static boolean lacksSignatureUsage(X509Certificate leaf) {
    boolean[] usage = leaf.getKeyUsage();
    return usage != null && !usage[0];
  }
}
