package io.coxswain.server.base.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coxswain.api.site.Site;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteFlagsTest {
  private static Site read(String flags) {
    Settings settings = Settings.read(List.of(flags.split(" ", -1)), Map.of(), Configs.NO_FILES);
    return SiteFlags.read(
        settings, UrlList.parse(Flag.LISTEN_PEER_URLS, settings.get(Flag.LISTEN_PEER_URLS)));
  }

  @ParameterizedTest
  @CsvSource({
    "--listen-peer-urls=http://0.0.0.0:2380, '', FULL",
    "--site=east, east, FULL",
    "--site=eu-1 --site-role=preferred --listen-peer-urls=https://0.0.0.0:2380, eu-1, PREFERRED",
    "--site=c --site-role=tie-breaker --listen-peer-urls=http://127.0.0.2:2380, c, TIE_BREAKER",
    "--site=east --listen-peer-urls=http://[::1]:2380, east, FULL"
  })
  void acceptsASite(String flags, String name, Site.Role role) {
    assertThat(read(flags)).isEqualTo(Site.newBuilder().setName(name).setRole(role).build());
  }

  @ParameterizedTest
  @CsvSource({
    "--site-role=tie-breaker, --site-role needs --site",
    "--site=East, lowercase letters",
    "--site=east-, inner hyphens",
    "--site=east --site-role=witness, must be one of",
    "--site=east --listen-peer-urls=http://0.0.0.0:2380, requires TLS",
    "'--site=east --listen-peer-urls=https://10.0.0.1:2380,http://10.0.0.1:2381', has"
        + " http://10.0.0.1:2381"
  })
  void explainsAMistake(String flags, String message) {
    assertThatExceptionOfType(ConfigRefused.class)
        .isThrownBy(() -> read(flags))
        .withMessageContaining(message);
  }
}
