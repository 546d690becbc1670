package io.coxswain.server.statemachine.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Endpoint;
import io.coxswain.server.sim.Mutations;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.Seeds;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerUrlsTest {
  private static final int SEEDS = 20_000;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://milvus_etcd:2380",
        "http://etcd.7b:2380",
        "http://1:2380",
        "http://[::1]:2380",
        " http://a:0 "
      })
  void membersMayLiveWhereGoFindsThem(String url) {
    assertThat(PeerUrls.validate(List.of(url))).containsExactly(url.strip());
  }

  @Test
  void aSchemeInCapitalsIsTheSame() {
    assertThat(PeerUrls.validate(List.of("HTTP://A:2380"))).containsExactly("http://A:2380");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a:2380",
        "http://a",
        "http://:2380",
        "http://a:",
        "http://a:65536",
        "http://a:2380/",
        "http://::1:2380",
        "ftp://a:2380",
        "http://a b:2380"
      })
  void othersAreRefused(String url) {
    assertThatThrownBy(() -> PeerUrls.validate(List.of(url))).isInstanceOf(RequestFailed.class);
  }

  @Test
  void whatIsTakenCanBeDialled() {
    Seeds.asked(SEEDS)
        .forEach(seed -> {
          Mutations urls =
              Mutations.of(
                  new SeededRandomness(seed),
                  "http://milvus_etcd:2380",
                  "http://[::1]:1",
                  "http://u@a.b:65535",
                  "https://1.2.3.4:2");
          try {
            PeerUrls.validate(List.of(urls.nextText())).stream()
                .map(URI::create)
                .filter(url -> url.getScheme().startsWith("http"))
                .forEach(url -> assertThat(Endpoint.of(url)).as("seed %d", seed).isPresent());
          } catch (RequestFailed refused) {
            assertThat(refused).isNotNull();
          }
        });
  }
}
