package io.coxswain.server.base.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// The trusted CAs, split by whether they are valid at a given time. The JDK does not check the
/// validity period of a trust anchor, so it gets only the valid ones.
///
/// @param invalid the CAs that have expired or are not valid yet
record TrustedCas(List<X509Certificate> valid, List<X509Certificate> invalid) {

  /// @param configured the configured CAs, or empty to use the system's
  static TrustedCas splitByValidity(Instant now, List<X509Certificate> configured)
      throws GeneralSecurityException {
    List<X509Certificate> all =
        configured.isEmpty() ? List.of(trustManager(null).getAcceptedIssuers()) : configured;
    return new TrustedCas(
        all.stream().filter(one -> isValid(one, now)).toList(),
        all.stream().filter(one -> !isValid(one, now)).toList());
  }

  static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && !now.isAfter(certificate.getNotAfter().toInstant());
  }

  /// Whether the split is still correct at `now`: no CA has expired or become valid.
  boolean isUnchangedAt(Instant now) {
    return valid.stream().allMatch(one -> isValid(one, now))
        && invalid.stream().noneMatch(one -> isValid(one, now));
  }

  /// Returns a trust manager for the valid CAs, or empty if no CA is valid.
  Optional<X509ExtendedTrustManager> trustManager() throws GeneralSecurityException, IOException {
    if (valid.isEmpty()) {
      return Optional.empty();
    }
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < valid.size(); i++) {
      store.setCertificateEntry("ca-" + i, valid.get(i));
    }
    return Optional.of(trustManager(store));
  }

  private static X509ExtendedTrustManager trustManager(@Nullable KeyStore store)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }
}
