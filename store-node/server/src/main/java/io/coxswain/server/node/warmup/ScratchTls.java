package io.coxswain.server.node.warmup;

import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.platform.SystemClock;
import io.coxswain.server.base.world.Disk;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// Mutual TLS for a scratch cluster, under a CA of its own.
final class ScratchTls {
  private static final String CA = "ca.crt";
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";
  private static final Duration VALIDITY = Duration.ofDays(365);

  private final Path directory;

  ScratchTls(Path directory) {
    this.directory = directory;
  }

  /// Generates and writes the CA certificate and the members' certificate and key.
  void issueCertificates(String host) throws IOException {
    Instant now = Instant.ofEpochMilli(new SystemClock().wallMillis());
    Instant from = now.minus(VALIDITY);
    Instant until = now.plus(VALIDITY);
    KeyedCertificate ca = Issuer.createCa("CN=warm-up CA", from, until);
    // Include 127.0.0.1, which is the source address of connections to any loopback address.
    KeyedCertificate member =
        Issuer.issue(
            ca,
            new CertificateTemplate(
                "CN=warm-up",
                List.of(host, "127.0.0.1", "localhost"),
                Set.of(CertificateTemplate.Usage.values()),
                from,
                until));
    write(CA, ca.certificatePem());
    write(CERTIFICATE, member.certificatePem());
    write(KEY, member.keyPem());
  }

  /// Returns the TLS flags of a scratch member.
  ///
  /// @param prefix `--` for the client port, or `--peer-` for the peer port
  List<String> flags(String prefix) {
    return List.of(
        prefix + "cert-file=" + file(CERTIFICATE),
        prefix + "key-file=" + file(KEY),
        prefix + "trusted-ca-file=" + file(CA),
        prefix + "client-cert-auth=true");
  }

  ChannelCredentials clientCredentials() throws IOException {
    return TlsChannelCredentials.newBuilder()
        .trustManager(file(CA))
        .keyManager(file(CERTIFICATE), file(KEY))
        .build();
  }

  private File file(String name) {
    return directory.resolve(name).toFile();
  }

  private void write(String name, String pem) throws IOException {
    try (Disk.File file = new FileDisk(directory).create(name)) {
      file.write(0, StandardCharsets.US_ASCII.encode(pem));
    }
  }
}
