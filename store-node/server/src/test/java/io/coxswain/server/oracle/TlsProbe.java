package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.server.base.tls.TestCertificate;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/// A TLS client that presents its certificate whatever CAs the server asks for, as etcd's client does.
/// It leaves checking the server's certificate to its caller.
record TlsProbe(TestCertificate own, String version) {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String REQUEST = "GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
  private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

  /// The server's certificate, if the server sends data.
  ///
  /// @param protocol `h2` or `http/1.1`
  Optional<Certificate> get(int port, String protocol)
      throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {new FixedKeyManager(own)},
        new TrustManager[] {InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]},
        null);
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.setEnabledProtocols(new String[] {version});
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {protocol});
      // Go sends names with an underscore, which `SNIHostName` rejects.
      parameters.setServerNames(
          List.of(new SNIServerName(0, "stack_etcd.test".getBytes(US_ASCII)) {}));
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      try {
        socket
            .getOutputStream()
            .write((protocol.equals("h2") ? PREFACE : REQUEST).getBytes(US_ASCII));
        return socket.getInputStream().read() >= 0
            ? Optional.of(socket.getSession().getPeerCertificates()[0])
            : Optional.empty();
      } catch (IOException refused) {
        return Optional.empty();
      }
    }
  }
}
