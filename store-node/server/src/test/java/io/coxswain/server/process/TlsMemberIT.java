package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.certificates.Pem;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.SingleMember;
import io.coxswain.server.base.tls.TestCertificate;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// One member whose clients need certificates, with an https URL and an http URL at one address.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TlsMemberIT {
  private static final PutRequest PUT =
      PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

  @TempDir static Path directory;
  private static int port;
  private static int plainToo;
  private static int metrics;
  private static int secureMetrics;
  private static SingleMember member;

  @BeforeAll
  static void start() throws Exception {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("server"), "secp384r1", "m1");
    authority.issue(directory.resolve("client"), "RSA2048", "app", "app.example");
    TestCertificate lost =
        authority.issue(directory.resolve("lost"), "RSA2048", "app", "app.example");
    authority.issue(directory.resolve("other"), "RSA2048", "app", "other.example");
    authority.revoke(directory.resolve("gone.crl"), lost);
    TestCertificate.writeAuthority(directory, "stranger")
        .issue(directory.resolve("strange"), "RSA2048", "app", "app.example");
    port = FreePorts.one();
    plainToo = FreePorts.one();
    metrics = FreePorts.one();
    secureMetrics = FreePorts.one();
    member =
        SingleMember.start(
            directory,
            "--listen-client-urls=https://127.0.0.1:%d,http://127.0.0.1:%d,https://127.0.0.1:%d"
                .formatted(port, plainToo, plainToo),
            "--advertise-client-urls=https://127.0.0.1:" + port,
            "--listen-metrics-urls=http://127.0.0.1:%d,https://127.0.0.1:%d"
                .formatted(metrics, secureMetrics),
            "--cert-file=" + directory.resolve("server.crt"),
            "--key-file=" + directory.resolve("server.key"),
            "--trusted-ca-file=" + directory.resolve("ca.crt"),
            "--client-crl-file=" + directory.resolve("gone.crl"),
            "--client-cert-allowed-hostname=app.example");
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  /// It is open to everybody, beside client ports that are not.
  @Test
  void thePortForMetricsServesNoData() throws Exception {
    assertThat(List.of(ask("/metrics"), ask("/health"), ask("/livez"), ask("/readyz")))
        .containsOnly(200);
    assertThat(
            List.of(
                ask("/v3/kv/range"),
                ask("/v3/kv/put"),
                ask("/v3beta/kv/range"),
                ask("/v3/cluster/member/list"),
                ask("/coxswain.admin.v1.Admin/Describe"),
                ask("/debug/vars"),
                ask("/version")))
        .containsOnly(404);
  }

  /// Prometheus and curl offer HTTP/2, which these ports do not speak.
  @Test
  void aPortForHttpOnlyServesAClientThatPrefersHttp2() throws Exception {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        new KeyManager[] {pem("client.crt").keyManager(pem("client.key"))},
        new TrustManager[] {pem("ca.crt").trustManager()},
        null);
    try (HttpClient http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).sslContext(tls).build()) {
      HttpRequest health =
          HttpRequest.newBuilder(URI.create("https://127.0.0.1:%d/health".formatted(secureMetrics)))
              .build();
      assertThat(http.send(health, HttpResponse.BodyHandlers.ofString()).body()).contains("true");
    }
  }

  private static Pem pem(String file) throws IOException {
    return Pem.of(file, Files.readAllBytes(directory.resolve(file)));
  }

  private int ask(String path) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(metrics, path)));
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              path.matches("/(v3.*|coxswain.*)")
                  ? request.POST(BodyPublishers.ofString("{\"key\":\"Zm9v\"}")).build()
                  : request.build(),
              BodyHandlers.discarding())
          .statusCode();
    }
  }

  private ChannelCredentials certificate(String name) throws IOException {
    return TlsChannelCredentials.newBuilder()
        .trustManager(directory.resolve("ca.crt").toFile())
        .keyManager(
            directory.resolve(name + ".crt").toFile(), directory.resolve(name + ".key").toFile())
        .build();
  }

  private static long put(ChannelCredentials credentials, int port) throws InterruptedException {
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials).build();
    try {
      return KVGrpc.newBlockingStub(channel)
          .withDeadlineAfter(30, TimeUnit.SECONDS)
          .put(PUT)
          .getHeader()
          .getRevision();
    } finally {
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
  }

  private void assertRefused(String name) {
    assertThatThrownBy(() -> put(certificate(name), port))
        .isInstanceOf(StatusRuntimeException.class)
        .satisfies(refused ->
            assertThat(Status.fromThrowable(refused).getCode()).isEqualTo(Status.Code.UNAVAILABLE));
  }

  /// Whoever wants to close the port to them has to know.
  @Test
  @Order(1) // No other test has connected in plaintext yet.
  void whoComesInTheClearIsNamed() throws Exception {
    assertThat(plaintextClients()).isEmpty();
    put(InsecureChannelCredentials.create(), plainToo);
    assertThat(plaintextClients()).containsExactly("127.0.0.1");
  }

  private List<String> plaintextClients() throws IOException, InterruptedException {
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress("127.0.0.1", port, certificate("client")).build();
    try {
      return AdminGrpc.newBlockingStub(channel)
          .withDeadlineAfter(30, TimeUnit.SECONDS)
          .describe(DescribeRequest.getDefaultInstance())
          .getPlaintextClientsList();
    } finally {
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
  }

  @Test
  void whoHasACertificateIsServedAndNobodyElse() throws Exception {
    long before = put(certificate("client"), port);
    assertRefused("lost");
    assertRefused("other");
    assertRefused("strange");
    assertThatThrownBy(() -> put(InsecureChannelCredentials.create(), port))
        .isInstanceOf(StatusRuntimeException.class);
    assertThat(put(certificate("client"), port)).isEqualTo(before + 1);
  }

  /// So a cluster goes from http to https while its clients do one after the other.
  @Test
  void oneAddressServesBothWhereItIsThatOfBothUrls() throws Exception {
    long before = put(InsecureChannelCredentials.create(), plainToo);
    assertThat(put(certificate("client"), plainToo)).isEqualTo(before + 1);
    try (InputStream page =
        URI.create("http://127.0.0.1:%d/version".formatted(plainToo)).toURL().openStream()) {
      assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8)).contains("etcdserver");
    }
  }

  /// Only encrypted, as nobody can check it.
  @Test
  void aMemberMakesItsOwnCertificate() throws Exception {
    int own = FreePorts.one();
    try (SingleMember _ =
        SingleMember.start(
            directory.resolve("auto"),
            "--auto-tls",
            "--listen-client-urls=https://127.0.0.1:" + own,
            "--advertise-client-urls=https://127.0.0.1:" + own)) {
      Path made = directory.resolve("auto/m1/fixtures/client/cert.pem");
      assertThat(put(TlsChannelCredentials.newBuilder().trustManager(made.toFile()).build(), own))
          .isPositive();
    }
  }

  @Test
  void plainTextOnATlsPortIsCutOff() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket
          .getOutputStream()
          .write("GET /version HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }
}
