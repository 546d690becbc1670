package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.certificates.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;

/// An API server on loopback with TLS and no objects, which records who calls it.
final class TlsApiServer implements AutoCloseable {
  private final Instant from = Instant.now().minusSeconds(60);
  final KeyedCertificate ca = Issuer.createCa("CN=ca", from, from.plusSeconds(3600));

  /// The token or else the certificate of each request.
  final List<String> callers = new CopyOnWriteArrayList<>();

  volatile int httpStatus = 200;

  private final String host;
  private final HttpsServer server;

  /// @param host the only name in the server's certificate
  TlsApiServer(String host) throws Exception {
    this.host = host;
    KeyedCertificate own = issue("CN=server");
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        new KeyManager[] {
          new Pem("server", own.certificatePem()).keyManager(new Pem("key", own.keyPem()))
        },
        new TrustManager[] {new Pem("ca", ca.certificatePem()).trustManager()},
        null);
    server =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = tls.getDefaultSSLParameters();
            parameters.setWantClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    server.start();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  KeyedCertificate issue(String subject) {
    return Issuer.issue(
        ca,
        new CertificateTemplate(subject, List.of(host), Set.of(), from, from.plusSeconds(3600)));
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String token = exchange.getRequestHeaders().getFirst("Authorization");
      try {
        callers.add(
            token != null
                ? token
                : ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName());
      } catch (SSLPeerUnverifiedException _) {
        callers.add("anonymous");
      }
      exchange.sendResponseHeaders(httpStatus, 0);
      exchange.getResponseBody().write("{\"items\": []}".getBytes(UTF_8));
    }
  }

  int port() {
    return server.getAddress().getPort();
  }

  String url() {
    return "https://127.0.0.1:" + port();
  }
}
