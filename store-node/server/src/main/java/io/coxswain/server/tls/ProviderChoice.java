package io.coxswain.server.tls;

import io.coxswain.server.world.Clock;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Chooses the TLS implementation for a connection. Thread-safe.
///
/// BoringSSL takes a quarter less CPU for a call, but only the JDK accepts P-521 and Ed25519 keys. A client reveals its key after the choice,
/// so a host whose handshake may have failed over its key gets the JDK for a while. Once such a key has been verified, everybody does.
final class ProviderChoice {
  private static final int HOSTS_MAX = 256;

  /// Longer than gRPC's longest wait between two attempts.
  private static final long REMEMBERED_NANOS = Duration.ofMinutes(5).toNanos();

  private final Clock clock;
  private final Map<String, Long> failedAtNanos = new HashMap<>();
  private volatile boolean keySeen;

  ProviderChoice(Clock clock) {
    this.clock = clock;
  }

  SslProvider forOutgoing(Material material) {
    return OpenSsl.isAvailable() && !keySeen && !material.needsJdk()
        ? SslProvider.OPENSSL
        : SslProvider.JDK;
  }

  synchronized SslProvider forIncoming(Material material, String host) {
    long now = clock.nanoTime();
    failedAtNanos.values().removeIf(failed -> now - failed >= REMEMBERED_NANOS);
    return failedAtNanos.containsKey(host) ? SslProvider.JDK : forOutgoing(material);
  }

  synchronized void failed(String host, HandshakeFailure failure) {
    if (failure.suggestsOtherKeyType() && failedAtNanos.size() < HOSTS_MAX) {
      failedAtNanos.put(host, clock.nanoTime());
    }
  }

  void verified(X509Certificate leaf) {
    if (KeyType.needsJdk(leaf)) {
      keySeen = true;
    }
  }
}
