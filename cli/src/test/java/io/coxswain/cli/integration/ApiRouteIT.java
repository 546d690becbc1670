package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.LoopbackProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A kubeconfig's `tls-server-name` and `proxy-url`.
@Timeout(120)
class ApiRouteIT {
  private static final String NAME = "api.localhost";

  private static final String REACHED = "no StoreCluster in namespace team";

  @TempDir Path directory;
  private final TlsApiServer server = new TlsApiServer(NAME);

  ApiRouteIT() throws Exception {}

  @AfterEach
  void stop() {
    server.close();
  }

  private String status(String url, String settings) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("config"),
            """
            current-context: one
            contexts: [{name: one, context: {cluster: one, user: me, namespace: team}}]
            clusters:
            - name: one
              cluster: {server: "%s", certificate-authority-data: %s, %s}
            users: [{name: me, user: {token: secret}}]
            """
                .formatted(
                    url,
                    Base64.getEncoder().encodeToString(server.ca.certificatePem().getBytes(UTF_8)),
                    settings));
    return Cli.plugin(file).run("status").error();
  }

  @Test
  void theCertificateMustHaveTheServerName() throws IOException {
    assertThat(status(server.url(), "")).doesNotContain(REACHED);
    assertThat(status(server.url(), "tls-server-name: other.localhost")).doesNotContain(REACHED);
    assertThat(server.callers).isEmpty();

    assertThat(status(server.url(), "tls-server-name: " + NAME)).contains(REACHED);
    assertThat(server.callers).containsOnly("Bearer secret");
  }

  /// Nothing listens on port 1, so only the proxy leads to the server.
  @ParameterizedTest
  @CsvSource({
    "http, false, api.localhost, ''",
    "http, false, gateway.localhost, api.localhost",
    "http, true, api.localhost, ''",
    "http, true, gateway.localhost, api.localhost",
    "socks5, false, api.localhost, ''",
    "socks5, true, api.localhost, ''",
    "socks5, true, gateway.localhost, api.localhost"
  })
  void theProxyIsAskedForTheServersOwnAddress(
      String scheme, boolean needsPassword, String host, String serverName) throws IOException {
    try (LoopbackProxy proxy = new LoopbackProxy(server.port(), needsPassword)) {
      String settings =
          "proxy-url: '%s', tls-server-name: '%s'".formatted(proxy.url(scheme), serverName);
      assertThat(status("https://" + host + ":1", settings)).contains(REACHED);
      assertThat(proxy.requests())
          .containsOnly(
              "CONNECT %s:1 %s".formatted(host, scheme.equals("http") ? "HTTP/1.1" : "SOCKS/5"));
    }
  }

  @ParameterizedTest
  @CsvSource({"http, Proxy Authentication Required", "socks5, authentication failed"})
  void aWrongProxyPasswordIsReportedWithoutThePassword(String scheme, String cause)
      throws IOException {
    try (LoopbackProxy proxy = new LoopbackProxy(server.port(), true)) {
      String url = proxy.url(scheme).replace("p%40ss", "hush");
      assertThat(status(server.url(), "proxy-url: '" + url + "'"))
          .contains("through the proxy 127.0.0.1", cause)
          .doesNotContain("hush");
      assertThat(server.callers).isEmpty();
    }
  }
}
