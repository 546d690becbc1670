package io.coxswain.operator.certificate;

import io.coxswain.certificates.Pem;
import io.coxswain.operator.view.SecretView;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Validates certificate chains (RFC 5280, section 6) and builds CA bundles.
final class Chains {
  private Chains() {}

  /// Whether the Secret's certificate chains to one of `roots`, using the intermediates in
  /// its `tls.crt`.
  static boolean isTrusted(SecretView secret, List<X509Certificate> roots, Instant now) {
    List<X509Certificate> chain = secret.certificates(SecretView.CERTIFICATE);
    if (chain.isEmpty()) {
      return false;
    }
    X509CertSelector leaf = new X509CertSelector();
    leaf.setCertificate(chain.getFirst());
    try {
      PKIXBuilderParameters search =
          new PKIXBuilderParameters(
              roots.stream()
                  // Skip expired roots, which Go rejects although Java accepts them.
                  .filter(one -> one.getNotAfter().toInstant().isAfter(now))
                  .map(one -> new TrustAnchor(one, null))
                  .collect(Collectors.toSet()),
              leaf);
      search.setRevocationEnabled(false);
      search.setDate(Date.from(now));
      search.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
      CertPathBuilder.getInstance("PKIX").build(search);
      return true;
    } catch (GeneralSecurityException noPath) {
      return false;
    }
  }

  /// Concatenates the lists without duplicates.
  static List<X509Certificate> union(List<X509Certificate> first, List<X509Certificate> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  static String toPem(List<X509Certificate> certificates) {
    return certificates.stream().map(Pem::write).collect(Collectors.joining());
  }
}
