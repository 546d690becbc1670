package io.coxswain.operator.storeclient;

import io.coxswain.certificates.HostNames;
import io.coxswain.certificates.Pem;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// Verifies members' server certificates. The operator dials pod IP addresses, which no certificate
/// lists, so the certificate is checked against the name of the cluster's Service instead.
final class MemberTls extends X509ExtendedTrustManager {

  private final X509TrustManager chainVerifier;
  private final String serverName;

  private MemberTls(X509TrustManager chainVerifier, String serverName) {
    this.chainVerifier = chainVerifier;
    this.serverName = serverName;
  }

  /// The key manager and trust manager of one client identity.
  record Managers(KeyManager key, TrustManager trust) {}

  /// @throws IOException if the identity can't be used
  static Managers of(ClientIdentity identity) throws IOException {
    return new Managers(
        new Pem("the operator's certificate", identity.certificate())
            .keyManager(new Pem("the operator's key", identity.key())),
        new MemberTls(
            new Pem("the members' CA", identity.trusted()).trustManager(), identity.serverName()));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    chainVerifier.checkServerTrusted(chain, authType);
    if (!HostNames.coversHost(chain[0], serverName)) {
      throw new CertificateException("the member's certificate is not valid for " + serverName);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("the operator does not accept TLS client connections");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chainVerifier.getAcceptedIssuers();
  }
}
