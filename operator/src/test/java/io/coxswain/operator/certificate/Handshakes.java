package io.coxswain.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.operator.view.SecretView;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Objects;
import java.util.SortedMap;

/// Checks every certificate of a cluster as the other end of its connections would.
final class Handshakes {
  private Handshakes() {}

  static KeyedCertificate shown(SortedMap<String, SecretView> secrets, String name) {
    return Objects.requireNonNull(secrets.get(name)).keyedCertificate().orElseThrow();
  }

  /// Whether those with some Secrets take the certificates in others.
  static void assertAccepted(
      SortedMap<String, SecretView> judges, SortedMap<String, SecretView> callers, Instant now) {
    accepts(judges, "config-client-tls", callers, "config-server-tls", now);
    accepts(judges, "config-operator-tls", callers, "config-server-tls", now);
    accepts(judges, "config-server-tls", callers, "config-client-tls", now);
    accepts(judges, "config-server-tls", callers, "config-operator-tls", now);
    accepts(judges, "config-peer-tls", callers, "config-peer-tls", now);
  }

  private static void accepts(
      SortedMap<String, SecretView> judges,
      String judge,
      SortedMap<String, SecretView> callers,
      String caller,
      Instant now) {
    X509Certificate shown = shown(callers, caller).certificate();
    assertThat(shown.getNotAfter().toInstant()).isAfter(now);
    assertThat(Objects.requireNonNull(judges.get(judge)).trustedCas())
        .as("%s is asked to accept %s", judge, caller)
        .anyMatch(authority -> hasSigned(authority, shown));
  }

  private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException another) {
      return false;
    }
  }
}
