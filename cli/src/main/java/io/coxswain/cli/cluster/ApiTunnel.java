package io.coxswain.cli.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.net.HostAndPort;
import io.coxswain.client.proxy.ProxyLogin;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;

/// An HTTP proxy on loopback that connects every `CONNECT` to the API server, whatever host it names. TLS stays end to end. It runs until
/// the process exits.
final class ApiTunnel {
  private static final int CONNECT_MILLIS = 10_000;
  private static final int HTTP_PORT = 80;
  private static final int SOCKS_PORT = 1080;

  static {
    ProxyLogin.allowBasicAuthForTunnels();
  }

  private final HostAndPort server;
  private final Proxy proxy;

  private ApiTunnel(HostAndPort server, Proxy proxy) {
    this.server = server;
    this.proxy = proxy;
  }

  /// Returns the tunnel's URL.
  ///
  /// @param proxy the HTTP or SOCKS proxy in front of the server
  static URI open(HostAndPort server, Optional<URI> proxy) {
    // Set the JVM's default authenticator, which is the only way to give a socket a proxy password.
    proxy.map(URI::getUserInfo).map(ProxyLogin::new).ifPresent(Authenticator::setDefault);
    ApiTunnel tunnel = new ApiTunnel(server, proxy.map(ApiTunnel::toProxy).orElse(Proxy.NO_PROXY));
    try {
      // Test the connection first, because a later error would name the tunnel and not the server.
      tunnel.connect().close();
      ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
      Thread.startVirtualThread(() -> tunnel.accept(listener));
      return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    } catch (IOException failed) {
      throw new UserError(
          "cannot reach the Kubernetes API server at %s%s: %s. Check the kubeconfig and your"
              + " network.",
          server,
          proxy.map(url -> " through the proxy " + url.getHost()).orElse(""),
          String.valueOf(failed.getMessage()));
    }
  }

  private static Proxy toProxy(URI url) {
    boolean socks = url.getScheme().startsWith("socks5");
    int port = url.getPort() >= 0 ? url.getPort() : socks ? SOCKS_PORT : HTTP_PORT;
    return new Proxy(
        socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP, new InetSocketAddress(url.getHost(), port));
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(proxy);
    // Let the proxy resolve the host name, which may not resolve on this machine.
    socket.connect(
        proxy.type() == Proxy.Type.DIRECT
            ? new InetSocketAddress(server.getHost(), server.getPort())
            : InetSocketAddress.createUnresolved(server.getHost(), server.getPort()),
        CONNECT_MILLIS);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private void accept(ServerSocket listener) {
    try (listener) {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException _) {
      // Ignored: the Kubernetes client reports a refused connection on its next request.
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket upstream = connect()) {
      // Skip the CONNECT request. The client waits for the response before it sends more, so the
      // buffered reader consumes no TLS bytes.
      new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1))
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .forEach(_ -> {});
      client.setTcpNoDelay(true);
      client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
      Thread.startVirtualThread(() -> copy(client, upstream));
      copy(upstream, client);
    } catch (IOException | UncheckedIOException _) {
      // Ignored: the Kubernetes client sees the closed connection and reports the error.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // Either side has closed the connection.
    }
  }
}
