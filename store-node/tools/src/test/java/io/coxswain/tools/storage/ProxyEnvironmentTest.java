package io.coxswain.tools.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Nothing here resolves a name or opens a connection.
class ProxyEnvironmentTest {
  private static Optional<String> proxy(String url, Map<String, String> variables) {
    return new ProxyEnvironment(variables).proxyFor(URI.create(url)).map(URI::toString);
  }

  @Test
  void theSchemeChoosesTheVariable() {
    Map<String, String> both = Map.of("HTTPS_PROXY", "http://secure:1", "http_proxy", "plain:2");
    assertThat(proxy("https://s3.test", both)).contains("http://secure:1");
    assertThat(proxy("http://s3.test", both)).contains("http://plain:2");
    assertThat(proxy("http://s3.test", Map.of("HTTPS_PROXY", "secure:1"))).isEmpty();
  }

  @Test
  void upperCaseWinsUnlessItIsEmpty() {
    assertThat(proxy("https://s3.test", Map.of("HTTPS_PROXY", "a", "https_proxy", "b")))
        .contains("http://a");
    assertThat(proxy("https://s3.test", Map.of("HTTPS_PROXY", "", "https_proxy", "b")))
        .contains("http://b");
  }

  @Test
  void httpProxyAloneStillServesHttps() {
    assertThat(proxy("https://s3.test", Map.of("HTTP_PROXY", "plain:2")))
        .contains("http://plain:2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .svc                     | minio.storage.svc:9000 | true
          *.svc                    | minio.storage.svc      | true
          svc                      | minio.storage.svc      | true
          a.test , MINIO.test      | Minio.Test             | true
          .minio.test              | minio.test             | false
          minio.test               | notminio.test          | false
          minio.test:9000          | minio.test:9000        | true
          minio.test:9000          | minio.test             | false
          minio.test:443           | minio.test             | true
          *                        | minio.test             | true
          *                        | 192.0.2.1              | true
          192.0.2.0/25             | 192.0.2.127            | true
          192.0.2.0/25             | 192.0.2.128            | false
          192.0.2.0/24             | minio.test             | false
          192.0.2.1                | 192.0.2.1:9000         | true
          192.0.2.1:80             | 192.0.2.1:9000         | false
          .2.1                     | 192.0.2.1              | false
          2001:db8::/32            | [2001:db8::1]          | true
          2001:db8:0::1            | [2001:db8::1]:9000     | true
          [2001:db8::1]:9000       | [2001:db8::1]:9000     | true
          ::/0                     | 192.0.2.1              | false
          x/y,192.0.2.1/33,:443,[, | 192.0.2.1              | false
          other.test               | localhost:9000         | true
          other.test               | 127.0.0.9              | true
          other.test               | [::1]                  | true
          """)
  void noProxy(String noProxy, String host, boolean direct) {
    assertThat(
            proxy("https://" + host, Map.of("HTTPS_PROXY", "proxy", "no_proxy", noProxy)).isEmpty())
        .isEqualTo(direct);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"socks5://u:hush@proxy:1080", "http://u:hush hush@proxy", "u:hush@proxy:x"})
  void anUnusableProxyIsReportedWithoutItsPassword(String value) {
    assertThatThrownBy(() -> proxy("https://s3.test", Map.of("HTTPS_PROXY", value)))
        .hasMessageStartingWith("HTTPS_PROXY must be an http URL")
        .hasMessageNotContaining("hush")
        .hasNoCause();
  }
}
