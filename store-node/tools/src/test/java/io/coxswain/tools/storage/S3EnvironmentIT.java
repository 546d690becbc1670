package io.coxswain.tools.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.coxswain.certificates.Pem;
import io.coxswain.harness.LoopbackProxy;
import io.coxswain.server.base.tls.TestCertificate;
import io.coxswain.tools.command.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `backup list` as a process, with the environment of a pod. One server on loopback plays S3 and STS. The process resolves names
/// from a file of the test, so it can reach nothing else.
class S3EnvironmentIT {
  private static final String S3 = "minio.storage.svc";
  private static final String STS = "sts.identity.test";
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  @TempDir Path directory;
  private final List<Headers> listings = new CopyOnWriteArrayList<>();
  private final List<String> logins = new CopyOnWriteArrayList<>();
  private final Map<String, String> environment =
      new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", "static", "AWS_SECRET_ACCESS_KEY", "secret"));
  private HttpsServer server;
  private LoopbackProxy proxy;
  private String endpoint;
  private String trustOurCa;

  @BeforeEach
  void start() throws Exception {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("server"), "secp384r1", "server", S3, STS);
    trustOurCa = "--s3-cacert=" + directory.resolve("ca.crt");
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(new KeyManager[] {pem("server.crt").keyManager(pem("server.key"))}, null, null);
    server = HttpsServer.create(LOOPBACK, 0, "/", this::respond);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.start();
    proxy = new LoopbackProxy(port(), true);
    endpoint = "https://%s:%d".formatted(S3, port());
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    server.stop(0);
  }

  private Pem pem(String file) throws IOException {
    return Pem.of(file, Files.readAllBytes(directory.resolve(file)));
  }

  private int port() {
    return server.getAddress().getPort();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (form.isEmpty()) {
        listings.add(exchange.getRequestHeaders());
        send(
            exchange, 200, "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
      } else if (form.contains("WebIdentityToken=valid")) {
        logins.add(form);
        send(
            exchange,
            200,
            """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>
              <Credentials>
                <AccessKeyId>temporary</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                <SessionToken>session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
              </Credentials>
            </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """);
      } else {
        send(
            exchange,
            403,
            "<ErrorResponse><Error><Code>AccessDenied</Code><Message>wrong"
                + " audience</Message></Error></ErrorResponse>");
      }
    }
  }

  private static void send(HttpExchange exchange, int status, String xml) throws IOException {
    exchange.sendResponseHeaders(status, xml.length());
    exchange.getResponseBody().write(xml.getBytes(UTF_8));
  }

  /// Returns the output.
  private String list(int exitCode, String... flags) throws Exception {
    Path hosts =
        Files.writeString(
            directory.resolve("hosts"), "127.0.0.1 %s %s other.test\n".formatted(S3, STS));
    Path output = directory.resolve("output");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djdk.net.hosts.file=" + hosts,
                "-Duser.home=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                Commands.class.getName(),
                "backup",
                "list",
                "--storage=s3://bucket",
                "--s3-endpoint=" + endpoint,
                "--scratch=" + directory));
    command.addAll(List.of(flags));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    builder.environment().put("AWS_ENDPOINT_URL_STS", "https://%s:%d".formatted(STS, port()));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(exitCode);
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }

  private String signature() {
    return String.valueOf(listings.getLast().getFirst("Authorization"));
  }

  private void useWebIdentity(String token) throws IOException {
    environment.clear();
    environment.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/backup");
    environment.put(
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        Files.writeString(directory.resolve("token"), token).toString());
  }

  @Test
  void aPrivateCaMustBeGivenAndMustNameTheHost() throws Exception {
    assertThat(list(1)).contains("the TLS handshake failed", "--s3-cacert");
    endpoint = "https://other.test:" + port();
    assertThat(list(1, trustOurCa)).contains("other.test");
    assertThat(listings).isEmpty();
  }

  @Test
  void httpsGoesThroughHttpsProxyAndTheRegionIsThatOfTheEnvironment() throws Exception {
    environment.put("HTTPS_PROXY", proxy.url("http"));
    environment.put("AWS_REGION", "eu-north-1");
    list(0, trustOurCa);
    assertThat(proxy.requests()).containsOnly("CONNECT %s:%d HTTP/1.1".formatted(S3, port()));
    assertThat(signature()).contains("Credential=static/", "/eu-north-1/s3/");
    assertThat(listings).noneMatch(headers -> headers.containsKey("Proxy-Authorization"));
  }

  @Test
  void httpGoesThroughHttpProxyAndTheFlagOverridesTheRegion() throws Exception {
    HttpServer plain = HttpServer.create(LOOPBACK, 0, "/", this::respond);
    plain.start();
    try (LoopbackProxy toPlain = new LoopbackProxy(plain.getAddress().getPort(), true)) {
      endpoint = "http://%s:%d".formatted(S3, plain.getAddress().getPort());
      environment.put("http_proxy", toPlain.url("http"));
      environment.put("AWS_REGION", "eu-north-1");
      list(0, "--s3-region=eu-west-1");
      assertThat(toPlain.requests().getFirst()).startsWith("GET " + endpoint + "/bucket");
      assertThat(signature()).contains("/eu-west-1/s3/");
    } finally {
      plain.stop(0);
    }
  }

  @Test
  void webIdentityUsesTheCaAndTheProxyWhileNoProxyExemptsTheBucket() throws Exception {
    useWebIdentity("valid");
    environment.put("HTTP_PROXY", proxy.url("http"));
    environment.put("HTTPS_PROXY", proxy.url("http"));
    environment.put("NO_PROXY", "192.0.2.0/24,.svc");
    list(0, trustOurCa);
    assertThat(proxy.requests()).containsOnly("CONNECT %s:%d HTTP/1.1".formatted(STS, port()));
    assertThat(logins)
        .singleElement()
        .asString()
        .contains("Action=AssumeRoleWithWebIdentity", "role%2Fbackup");
    assertThat(signature()).contains("Credential=temporary/", "/us-east-1/s3/");
    assertThat(listings.getLast().getFirst("X-Amz-Security-Token")).isEqualTo("session");
  }

  @Test
  void aRejectedTokenIsReportedInTheWordsOfSts() throws Exception {
    useWebIdentity("foreign");
    assertThat(list(1, trustOurCa))
        .contains("for the web identity token, STS returned 403 AccessDenied (wrong audience)");
    assertThat(listings).isEmpty();
  }
}
