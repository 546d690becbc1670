package io.coxswain.server.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.config.ConfigRefused;
import io.coxswain.server.base.config.TlsSettings;
import io.coxswain.server.base.config.TlsSettings.KeyPair;
import io.coxswain.server.base.platform.SystemFiles;
import io.coxswain.server.base.world.Clock;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsContextsTest {
  @TempDir Path directory;
  private TestCertificate authority;
  private final Instant began = Instant.now();
  private long now;

  @BeforeEach
  void found() {
    authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("own"), "secp384r1", "m1");
  }

  private TlsContexts contexts() {
    KeyPair own =
        new KeyPair(
            directory.resolve("own.crt").toString(), directory.resolve("own.key").toString());
    TlsSettings settings =
        new TlsSettings(
            Optional.of(own),
            Optional.empty(),
            Optional.empty(),
            directory.resolve("ca.crt").toString(),
            true,
            List.of(),
            List.of(),
            "",
            new TlsSettings.Protocols(List.of("TLSv1.3"), List.of(), List.of()));
    HandClock clock = new HandClock();
    return new TlsContexts(
        TlsSide.CLIENTS, settings, new SystemFiles(), clock, new PlaintextCallers(clock));
  }

  private final class HandClock implements Clock {
    @Override
    public long nanoTime() {
      return now;
    }

    @Override
    public long wallMillis() {
      return began.plusNanos(now).toEpochMilli();
    }
  }

  private void later() {
    now += Duration.ofSeconds(2).toNanos();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA2048", "secp384r1", "Ed25519"})
  void keysOfEveryKindAreRead(String algorithm) {
    authority.issue(directory.resolve("own"), algorithm, "m1");
    assertThat(contexts().serverContext("127.0.0.1")).isNotNull();
  }

  @Test
  void aChangedCertificateIsUsedForNewConnections() {
    TlsContexts contexts = contexts();
    SslContext first = contexts.serverContext("127.0.0.1");
    later();
    assertThat(contexts.serverContext("127.0.0.1")).as("nothing has changed").isSameAs(first);
    authority.issue(directory.resolve("own"), "RSA2048", "m1");
    later();
    assertThat(contexts.serverContext("127.0.0.1")).isNotSameAs(first);
  }

  /// A certificate and its key are two files: between them a member may read one of each.
  @Test
  void halfAChangeLeavesTheLastGoodOne() throws Exception {
    TlsContexts contexts = contexts();
    SslContext first = contexts.serverContext("127.0.0.1");
    authority.issue(directory.resolve("next"), "secp384r1", "m1");
    Files.copy(
        directory.resolve("next.crt"),
        directory.resolve("own.crt"),
        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    later();
    assertThat(contexts.serverContext("127.0.0.1")).isSameAs(first);
    Files.copy(
        directory.resolve("next.key"),
        directory.resolve("own.key"),
        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    later();
    assertThat(contexts.serverContext("127.0.0.1")).isNotSameAs(first);
  }

  /// Behind a proxy all clients share an address, and one without a certificate must not cost the others CPU permanently.
  @Test
  void aHostThatPresentedNoCertificateGetsTheJdksTlsForAWhile() {
    TlsContexts contexts = contexts();
    contexts.reportIncomingFailure(
        "10.0.0.1", "10.0.0.1:1", new SSLException("PEER_DID_NOT_RETURN_A_CERTIFICATE"));
    assertThat(contexts.serverContext("10.0.0.1")).isInstanceOf(JdkSslContext.class);
    assertThat(contexts.serverContext("10.0.0.2")).isNotInstanceOf(JdkSslContext.class);
    now += Duration.ofMinutes(6).toNanos();
    assertThat(contexts.serverContext("10.0.0.1")).isNotInstanceOf(JdkSslContext.class);
  }

  /// Else the package lacks it, and every call costs more.
  @Test
  void linuxHasBoringSsl() {
    assertThat(OpenSsl.isAvailable()).as("%s", OpenSsl.unavailabilityCause()).isTrue();
  }

  /// Sessions are resumed without a look at the certificates, so they must not outlive a CA.
  @Test
  void theExpiryOfACaEndsItsSessions() {
    TlsContexts contexts = contexts();
    SslContext first = contexts.serverContext("127.0.0.1");
    now += Duration.ofDays(2).toNanos();
    assertThat(contexts.serverContext("127.0.0.1")).isNotSameAs(first);
  }

  @ParameterizedTest
  @CsvSource({"own.crt, --cert-file", "own.key, --key-file", "ca.crt, --trusted-ca-file"})
  void anUnusableFileIsReportedWithItsFlagPathAndCause(String name, String flag) throws Exception {
    Path file = directory.resolve(name);
    String right = Files.readString(file);
    String otherKind =
        Files.readString(directory.resolve(name.endsWith("key") ? "ca.crt" : "own.key"));
    for (Map.Entry<String, String> mistake :
        Map.of(
                "",
                "it is empty",
                "changeme",
                "it is not in PEM format",
                right.substring(0, right.length() / 2),
                "a PEM block is cut off",
                right.replaceFirst("\n.{9}", "\n"),
                "PEM",
                otherKind,
                "its PEM blocks are")
            .entrySet()) {
      Files.writeString(file, mistake.getKey());
      requireRefused(flag, file, mistake.getValue());
    }
    Files.delete(file);
    requireRefused(flag, file, "there is no file");
    Files.createDirectory(file);
    requireRefused(flag, file, "Is a directory");
  }

  @Test
  void aKeyThatCannotServeIsRefused() throws IOException {
    Path key = directory.resolve("own.key");
    Files.writeString(key, TestCertificate.leaf("other").selfSigned().keyPem());
    requireRefused("--key-file", key, "does not match the certificate");
    Files.writeString(key, Files.readString(key).replace("PRIVATE", "ENCRYPTED PRIVATE"));
    requireRefused("--key-file", key, "remove the passphrase");
    for (String type : List.of("RSA512", "Ed448")) {
      TestCertificate own =
          TestCertificate.leaf("own")
              .key(type)
              .signedBy(TestCertificate.authority("ca").selfSigned());
      Files.writeString(key, own.keyPem());
      Path certificate = Files.writeString(directory.resolve("own.crt"), own.chainPem());
      requireRefused("--cert-file", certificate, "a type of key that TLS clients do not support");
    }
  }

  private void requireRefused(String flag, Path file, String cause) {
    assertThatThrownBy(this::contexts)
        .isInstanceOf(ConfigRefused.class)
        .hasMessageStartingWith("TLS for clients cannot be set up: " + flag + ": ")
        .hasMessageContainingAll(file.toString(), cause)
        .hasMessageNotContaining("Exception");
  }

  /// As Go reads a subject: who is let in by `--peer-cert-allowed-cn` must not depend on the server.
  @Test
  void ofSeveralCommonNamesTheLastCounts() throws Exception {
    authority.issue(directory.resolve("two"), "secp384r1", "first,O=demo,CN=second");
    var certificate =
        new PemFiles(new SystemFiles())
            .readCertificates(directory.resolve("two.crt").toString())
            .getFirst();
    assertThat(CommonName.of(certificate)).contains("second");
  }
}
