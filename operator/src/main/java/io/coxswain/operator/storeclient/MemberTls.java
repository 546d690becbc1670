package io.coxswain.operator.storeclient;

import io.coxswain.certificates.HostNames;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.certificates.Pem;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// The client's end of TLS with members. They are called at the addresses of their pods, which no certificate names: so it is asked for the name of their
/// cluster's Service instead.
final class MemberTls extends X509ExtendedTrustManager {
  private static final char[] NO_PASSWORD = {};

  private final X509TrustManager path;
  private final String serverName;

  private MemberTls(X509TrustManager path, String serverName) {
    this.path = path;
    this.serverName = serverName;
  }

  /// Both ends' managers.
  record Managers(KeyManager key, TrustManager trust) {}

  /// @throws IOException if the identity can't be used
  static Managers of(ClientIdentity identity) throws IOException {
    KeyedCertificate own =
        KeyedCertificate.of(
            new Pem("the operator's certificate", identity.certificate()),
            new Pem("the operator's key", identity.key()));
    List<X509Certificate> trusted =
        new Pem("the members' authority", identity.trusted()).certificates();
    try {
      KeyStore keys = emptyStore();
      keys.setKeyEntry("own", own.key(), NO_PASSWORD, new Certificate[] {own.certificate()});
      KeyManagerFactory keyManagers =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keyManagers.init(keys, NO_PASSWORD);
      KeyStore authorities = emptyStore();
      for (int i = 0; i < trusted.size(); i++) {
        authorities.setCertificateEntry("ca-" + i, trusted.get(i));
      }
      TrustManagerFactory trustManagers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trustManagers.init(authorities);
      return new Managers(
          keyManagers.getKeyManagers()[0],
          new MemberTls(
              (X509TrustManager) trustManagers.getTrustManagers()[0], identity.serverName()));
    } catch (GeneralSecurityException unusable) {
      throw new IOException("the operator's certificate can't be used", unusable);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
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
    path.checkServerTrusted(chain, authType);
    if (!HostNames.covers(chain[0], serverName)) {
      throw new CertificateException("the member's certificate is not for " + serverName);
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
    throw new CertificateException("the operator is called by nobody this way");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return path.getAcceptedIssuers();
  }
}
