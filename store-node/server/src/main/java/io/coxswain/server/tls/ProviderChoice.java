package io.coxswain.server.tls;

import com.google.common.collect.EvictingQueue;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.util.Queue;

/// Chooses the TLS implementation for a connection. Thread-safe.
///
/// BoringSSL takes a quarter less CPU for a call, but only the JDK accepts P-521 and Ed25519 keys. A client reveals its key after the choice,
/// so a host whose handshake may have failed over its key gets the JDK next time. Once such a key has been verified, everybody does.
final class ProviderChoice {
  private static final int HOSTS_MAX = 256;

  private final Queue<String> failedHosts = EvictingQueue.create(HOSTS_MAX);
  private volatile boolean keySeen;

  SslProvider forOutgoing(Material material) {
    return OpenSsl.isAvailable() && !keySeen && !material.needsJdk()
        ? SslProvider.OPENSSL
        : SslProvider.JDK;
  }

  synchronized SslProvider forIncoming(Material material, String host) {
    return failedHosts.contains(host) ? SslProvider.JDK : forOutgoing(material);
  }

  synchronized void failed(String host, HandshakeFailure failure) {
    if (failure.suggestsOtherKeyType() && !failedHosts.contains(host)) {
      failedHosts.add(host);
    }
  }

  void verified(X509Certificate leaf) {
    if (KeyType.needsJdk(leaf)) {
      keySeen = true;
    }
  }
}
