package io.coxswain.server.base.tls;

import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.server.base.config.TlsSettings.KeyPair;
import io.coxswain.server.base.config.TlsSettings.SelfSigned;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/// Generates a member's self-signed certificates at etcd's paths: `fixtures/client` and
/// `fixtures/peer` in the data directory. Existing certificates are kept.
public final class SelfSignedFiles {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final String DIRECTORY = "fixtures/";

  private final Disk disk;
  private final Clock clock;

  /// @param disk the data directory
  public SelfSignedFiles(Disk disk, Clock clock) {
    this.disk = disk;
    this.clock = clock;
  }

  /// Creates the certificate and key files unless both exist.
  public void createIfMissing(KeyPair paths, SelfSigned settings) throws IOException {
    String cert = relativeToDataDir(paths.certFile());
    String key = relativeToDataDir(paths.keyFile());
    if (disk.exists(cert) && disk.exists(key)) {
      return;
    }
    disk.createDirectories(cert.substring(0, cert.lastIndexOf('/')));
    Instant now = Instant.ofEpochMilli(clock.wallMillis());
    KeyedCertificate made =
        Issuer.selfSigned(
            new CertificateTemplate(
                "O=coxswain",
                settings.hosts(),
                Set.of(),
                now,
                now.plus(YEAR.multipliedBy(settings.validYears()))));
    write(key, made.keyPem());
    write(cert, made.certificatePem());
  }

  private static String relativeToDataDir(String path) {
    return path.substring(path.lastIndexOf(DIRECTORY));
  }

  private void write(String path, String pem) throws IOException {
    disk.delete(path);
    try (Disk.File file = disk.create(path)) {
      file.write(0, ByteBuffer.wrap(pem.getBytes(StandardCharsets.US_ASCII)));
      file.sync();
    }
  }
}
