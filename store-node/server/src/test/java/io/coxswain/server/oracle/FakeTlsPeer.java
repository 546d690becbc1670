package io.coxswain.server.oracle;

import io.coxswain.server.base.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// A peer port on loopback that presents one certificate, and finds out whether the member that dials it accepts that.
final class FakeTlsPeer implements AutoCloseable {
  /// A member can fail once with a key that BoringSSL does not offer, in each of its dialers.
  private static final int ATTEMPTS = 4;

  private static final int IDLE_MILLIS = 1000;

  private enum Outcome {
    USED,
    REJECTED,
    /// Go finishes the handshake of a request that has timed out, and keeps the connection without sending anything.
    IDLE
  }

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
    int rejections = 0;
    while (rejections < ATTEMPTS && !accepted.isDone()) {
      switch (nextConnection()) {
        case USED -> accepted.complete(true);
        case REJECTED -> rejections++;
        case IDLE -> {}
      }
    }
    accepted.complete(false);
  }

  private Outcome nextConnection() {
    try (SSLSocket socket = (SSLSocket) listener.accept()) {
      socket.setHandshakeApplicationProtocolSelector((_, offered) -> offered.getFirst());
      socket.startHandshake();
      socket.setSoTimeout(IDLE_MILLIS);
      return socket.getInputStream().read() >= 0 ? Outcome.USED : Outcome.REJECTED;
    } catch (SocketTimeoutException silence) {
      return Outcome.IDLE;
    } catch (IOException rejected) {
      return Outcome.REJECTED;
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
