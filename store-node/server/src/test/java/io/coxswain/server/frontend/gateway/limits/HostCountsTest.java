package io.coxswain.server.frontend.gateway.limits;

import static io.coxswain.server.frontend.gateway.limits.ClientConnection.Library.ETCD_GO;
import static io.coxswain.server.frontend.gateway.limits.ClientConnection.Library.OTHER;
import static io.coxswain.server.frontend.gateway.limits.ClientConnection.Library.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class HostCountsTest {
  private final HostCounts counts = new HostCounts();

  @Test
  void aHostCountsOnlyWhileAllItsConnectionsAreOfTheGoClient() {
    counts.move("10.0.0.1", UNKNOWN, ETCD_GO);
    assertThat(counts.goOnlyHosts()).isEqualTo(Map.of("10.0.0.1", 1));

    counts.move("10.0.0.1", UNKNOWN, OTHER);
    assertThat(counts.goOnlyHosts()).isEmpty();

    counts.move("10.0.0.1", OTHER, ETCD_GO);
    assertThat(counts.goOnlyHosts()).isEqualTo(Map.of("10.0.0.1", 2));

    counts.move("10.0.0.1", ETCD_GO, UNKNOWN);
    counts.move("10.0.0.1", ETCD_GO, UNKNOWN);
    assertThat(counts.goOnlyHosts()).isEmpty();
  }
}
