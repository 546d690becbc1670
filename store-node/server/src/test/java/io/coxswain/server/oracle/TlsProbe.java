package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.certificates.Pem;
import io.coxswain.server.tls.TestCertificate;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// A TLS client that presents its certificate whatever CAs the server asks for, as etcd's client does.
record TlsProbe(TestCertificate root, TestCertificate own, String version) {
  private static final int TIMEOUT_MILLIS = 60_000;

  /// The server's certificate, if the server responds to an HTTP request.
  Optional<Certificate> get(int port) throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {new Always()},
        new TrustManager[] {new Pem("root", root.chainPem()).trustManager()},
        null);
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.setEnabledProtocols(new String[] {version});
      socket.setSoTimeout(TIMEOUT_MILLIS);
      try {
        socket
            .getOutputStream()
            .write("GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(US_ASCII));
        return socket.getInputStream().read() == 'H'
            ? Optional.of(socket.getSession().getPeerCertificates()[0])
            : Optional.empty();
      } catch (IOException refused) {
        return Optional.empty();
      }
    }
  }

  private final class Always extends X509ExtendedKeyManager {
    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return List.of(types).contains(own.key().getAlgorithm()) ? "own" : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return own.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return own.key();
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {"own"};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return null;
    }
  }
}
