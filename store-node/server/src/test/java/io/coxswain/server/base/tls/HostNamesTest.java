package io.coxswain.server.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.certificates.HostNames;
import java.security.cert.X509Certificate;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNamesTest {
  private static final X509Certificate CERTIFICATE =
      TestCertificate.leaf("common.example")
          .names(
              new GeneralName(GeneralName.iPAddress, "::1"),
              new GeneralName(GeneralName.iPAddress, "10.0.0.1"),
              new GeneralName(GeneralName.dNSName, "10.0.0.2"),
              new GeneralName(GeneralName.dNSName, "*.peers.example"))
          .selfSigned()
          .certificate();

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1, true",
    "[::1], true",
    "10.0.0.2, false",
    "a.peers.example, true",
    "b.a.peers.example, false",
    "common.example, false"
  })
  void aHostNeedsASanOfItsOwnType(String host, boolean covered) {
    assertThat(HostNames.coversHost(CERTIFICATE, host)).isEqualTo(covered);
  }
}
