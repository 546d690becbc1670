package io.coxswain.server.frontend.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.config.NodeConfig;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerAdminTest {
  private static final String CERTIFICATE = " --peer-cert-file=c --peer-key-file=k";
  private static final String CA = " --peer-trusted-ca-file=ca";

  @Test
  void onlyAMemberWithASiteAndItsOwnPeerCaServesIt() {
    assertThat(services("--site=east" + CERTIFICATE + CA)).hasSize(1);

    assertThat(services("--name=default" + CERTIFICATE + CA)).isEmpty();
    assertThat(services("--site=east")).isEmpty();
    assertThat(services("--site=east" + CERTIFICATE)).isEmpty();
    assertThat(services("--site=east --peer-client-cert-auth" + CERTIFICATE)).isEmpty();
    assertThat(
            services("--site=east --peer-auto-tls --listen-peer-urls=https://127.0.0.1:2380" + CA))
        .isEmpty();
  }

  private static List<ServerServiceDefinition> services(String flags) {
    NodeConfig config = NodeConfig.read(List.of(flags.split(" ", -1)), Map.of(), _ -> "");
    return new PeerAdmin().services(config.site(), config.tls().peers());
  }
}
