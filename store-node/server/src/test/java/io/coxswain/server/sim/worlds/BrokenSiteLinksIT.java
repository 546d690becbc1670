package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Broken links together with leader placement and a tie-breaker.
class BrokenSiteLinksIT {

  private final SiteCluster sites = new SiteCluster(3);
  private final String leading = sites.leadingSite();
  private final String following = sites.followingSite();

  private void cut(String member, String... others) {
    PartialFault.ISOLATED.inject(
        sites.cluster.network(), sites.host(member), Stream.of(others).map(sites::host).toList());
  }

  @Test
  void theTieBreakerDoesNotLeadWhenOnlyItReachesBothSites() {
    long term = sites.term();
    cut(leading + "0", following + "0", following + "1");
    cut(leading + "1", following + "0", following + "1");
    sites.writeIn(leading, 200);
    sites.seconds(40);

    assertThat(sites.term()).isEqualTo(term);
    assertThat(sites.longestGapMillis()).isLessThan(1000);
    for (SimulatedHost host : sites.cluster.hosts()) {
      assertThat(HealthCluster.health(host).getSickness())
          .as(host.name())
          .isEqualTo(
              host.name().startsWith(following) ? Sickness.LEADER_UNREACHABLE : Sickness.NONE);
    }
  }

  @Test
  void aPreferredMemberLeadsOnlyOnceItsLinksWork() {
    long term = sites.term();
    sites.host(following + "0").restartWith(List.of("--site-role=preferred"));
    cut(following + "0", "north0");
    sites.seconds(120);
    assertThat(sites.term()).isEqualTo(term);

    sites.connect();
    sites.seconds(45);
    assertThat(sites.leadingSite()).isEqualTo(following);
  }
}
