package io.coxswain.cli.cluster;

import io.coxswain.certificates.Pem;
import io.coxswain.client.ClientCredentials;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// Reads the expiry time of a certificate.
final class CertificateExpiryReader {
  private CertificateExpiryReader() {}

  /// Returns empty if the certificate is missing or unreadable.
  static Optional<Instant> expiryOf(ClientCredentials credentials) {
    try {
      String text = credentials.read(ClientCredentials.CERTIFICATE).orElse("");
      return Optional.of(
          new Pem(ClientCredentials.CERTIFICATE, text)
              .certificates()
              .getFirst()
              .getNotAfter()
              .toInstant());
    } catch (IOException none) {
      return Optional.empty();
    }
  }
}
