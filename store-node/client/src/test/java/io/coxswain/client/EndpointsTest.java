package io.coxswain.client;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.grpc.Channel;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Configuration errors that are reported before any connection is made.
class EndpointsTest {
  private static final ClientCredentials NONE = ClientCredentials.fromDirectory(null);

  private static Endpoints tls(ClientCredentials credentials) {
    return new Endpoints(List.of(URI.create("https://127.0.0.1")), credentials, null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host:2379", "ftp://host:2379", "http:///path"})
  void aUrlNeedsAHostAndAnHttpScheme(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Endpoints(List.of(URI.create(url)), NONE, null))
        .withMessageStartingWith(url + " is not a valid client URL");
  }

  @Test
  void aConnectionWithoutAddressesFails() {
    try (Connection connection = new Connection("config", new Endpoints(List.of(), NONE, null))) {
      assertThatIOException()
          .isThrownBy(() -> connection.call(Channel::authority))
          .withMessageContainingAll("config: ", "cannot resolve any host");
    }
  }

  @Test
  void unusableCredentialsAreNamed(@TempDir Path directory) {
    assertThatIOException()
        .isThrownBy(tls(ClientCredentials.fromDirectory(directory.resolve("missing")))::connect)
        .withMessageEndingWith("missing is not a directory");
    assertThatIOException()
        .isThrownBy(tls(ClientCredentials.of("the Secret", Map.of("ca.crt", "text")))::connect)
        .withMessageStartingWith("ca.crt holds no certificate");
    assertThatIOException()
        .isThrownBy(tls(ClientCredentials.of("the Secret", Map.of("tls.crt", "text")))::connect)
        .withMessageStartingWith("tls.key holds no");
  }
}
