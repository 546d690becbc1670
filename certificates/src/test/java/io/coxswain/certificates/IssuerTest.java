package io.coxswain.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.certificates.CertificateTemplate.Usage;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IssuerTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Instant HOUR_AGO = NOW.minus(Duration.ofHours(1));
  private static final Instant TOMORROW = NOW.plus(Duration.ofDays(1));
  private static final CertificateTemplate SERVER =
      new CertificateTemplate(
          "O=config",
          List.of("localhost", "*.config-peers.demo.svc", "127.0.0.1", "::1"),
          Set.of(Usage.SERVER),
          HOUR_AGO,
          TOMORROW);

  private final KeyedCertificate authority = Issuer.createCa("CN=config", HOUR_AGO, TOMORROW);

  private static void validate(X509Certificate certificate, X509Certificate authority)
      throws GeneralSecurityException {
    PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
    trust.setRevocationEnabled(false);
    trust.setDate(Date.from(NOW));
    var _ =
        CertPathValidator.getInstance("PKIX")
            .validate(
                CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)),
                trust);
  }

  @Test
  void whatAnAuthoritySignsLeadsToIt() throws GeneralSecurityException {
    X509Certificate issued = Issuer.issue(authority, SERVER).certificate();
    validate(issued, authority.certificate());
    assertThat(issued.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
    assertThat(issued.getBasicConstraints()).as("it is no authority").isEqualTo(-1);
    KeyedCertificate other = Issuer.createCa("CN=config", HOUR_AGO, TOMORROW);
    assertThatThrownBy(() -> validate(issued, other.certificate()))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void nothingOutlivesItsAuthority() {
    CertificateTemplate longer =
        new CertificateTemplate(
            "O=config", List.of(), Set.of(), HOUR_AGO, TOMORROW.plus(Duration.ofDays(9)));
    assertThat(Issuer.issue(authority, longer).certificate().getNotAfter()).isEqualTo(TOMORROW);
  }

  @Test
  void aTemplateRecognisesWhatWasMadeFromIt() {
    X509Certificate issued = Issuer.issue(authority, SERVER).certificate();
    assertThat(SERVER.matches(issued)).isTrue();
    assertThat(
            new CertificateTemplate("O=config", List.of("localhost"), Set.of(), HOUR_AGO, TOMORROW)
                .matches(issued))
        .isFalse();
    assertThat(
            new CertificateTemplate("CN=root", SERVER.hosts(), Set.of(), HOUR_AGO, TOMORROW)
                .matches(issued))
        .isFalse();
  }

  @Test
  void pemIsReadAsItWasWritten() throws IOException {
    KeyedCertificate issued = Issuer.issue(authority, SERVER);
    assertThat(issued.keyPem()).startsWith("-----BEGIN PRIVATE KEY-----");
    assertThat(
            KeyedCertificate.of(
                new Pem("certificate", issued.certificatePem()), new Pem("key", issued.keyPem())))
        .isEqualTo(issued);
    assertThat(issued.toString()).as("keys are not printed").doesNotContain("PRIVATE");
    assertThatThrownBy(() -> new Pem("that file", "nothing").certificates())
        .hasMessageContaining("that file holds no certificate");
    assertThatThrownBy(() -> new Pem("that file", "nothing").privateKey())
        .hasMessageContaining("that file holds no private key");
  }
}
