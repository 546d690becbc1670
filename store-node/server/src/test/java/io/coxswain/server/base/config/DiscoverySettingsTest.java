package io.coxswain.server.base.config;

import static io.coxswain.server.base.config.Configs.file;
import static io.coxswain.server.base.config.Configs.flags;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscoverySettingsTest {
  @Test
  void flagsAndTheFileSayTheSame() {
    NodeConfig.Bootstrap flags =
        flags(
                "--discovery-token=t",
                "--discovery-endpoints=a:2379,http://b:2379",
                "--discovery-cacert=/ca",
                "--discovery-user=me:se:cret")
            .bootstrap();
    NodeConfig.Bootstrap file =
        file("""
        discovery-config:
          token: t
          client:
            endpoints: ['a:2379', 'http://b:2379']
            secure: {cacert: /ca}
            auth: {username: me, password: 'se:cret'}
        """)
            .bootstrap();

    List<URI> endpoints = List.of(URI.create("https://a:2379"), URI.create("http://b:2379"));
    assertThat(flags.discovery())
        .contains(
            new DiscoverySettings(
                endpoints, Duration.ofSeconds(5 + 2), "/ca", "", "", "me", "se:cret", false));
    assertThat(flags.token()).isEqualTo("t");
    assertThat(file).isEqualTo(flags);
    assertThat(flags.toString()).doesNotContain("cret");
  }

  @ParameterizedTest
  @CsvSource({
    "--initial-cluster=default=http://localhost:2380, cannot both be set",
    "--discovery-cert=/c, both --discovery-cert and --discovery-key",
    "--discovery-endpoints=nowhere, --discovery-endpoints",
    "--discovery-endpoints=unix://socket:1, --discovery-endpoints"
  })
  void mistakesAreRefused(String flag, String message) {
    assertThatThrownBy(() -> flags("--discovery-token=t", "--discovery-endpoints=a:2379", flag))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining(message);
  }
}
