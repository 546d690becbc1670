package io.coxswain.server.oracle;

import io.coxswain.server.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// A peer port on loopback that presents one certificate, and finds out whether the member that dials it accepts that.
final class FakeTlsPeer implements AutoCloseable {
  /// A member can fail once with a key that BoringSSL does not offer, in each of its dialers.
  private static final int ATTEMPTS = 4;

  private final ServerSocket listener;
  private final CompletableFuture<Boolean> accepted = new CompletableFuture<>();

  FakeTlsPeer(TestCertificate own) throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {new FixedKeyManager(own)}, null, null);
    listener =
        context.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(this::serve);
  }

  int port() {
    return listener.getLocalPort();
  }

  CompletableFuture<Boolean> accepted() {
    return accepted;
  }

  private void serve() {
    for (int attempt = 0; attempt < ATTEMPTS && !accepted.isDone(); attempt++) {
      if (acceptsNextConnection()) {
        accepted.complete(true);
      }
    }
    accepted.complete(false);
  }

  private boolean acceptsNextConnection() {
    try (SSLSocket socket = (SSLSocket) listener.accept()) {
      socket.setHandshakeApplicationProtocolSelector((_, offered) -> offered.getFirst());
      return socket.getInputStream().read() >= 0;
    } catch (IOException rejected) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
