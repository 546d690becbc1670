package io.coxswain.client;

import io.coxswain.certificates.HostNames;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// Verifies members' server certificates. The operator dials pod IP addresses, which no certificate
/// lists, so the certificate is checked against the name of the cluster's Service instead.
final class ServerNameVerifier extends X509ExtendedTrustManager {

  private final X509TrustManager chainVerifier;
  private final String serverName;

  ServerNameVerifier(X509TrustManager chainVerifier, String serverName) {
    this.chainVerifier = chainVerifier;
    this.serverName = serverName;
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
    throw new CertificateException("a client does not accept TLS client connections");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chainVerifier.getAcceptedIssuers();
  }
}
