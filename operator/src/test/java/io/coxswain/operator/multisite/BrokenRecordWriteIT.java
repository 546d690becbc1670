package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWire.Break;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Breaks the writes of the sites' record one by one: registrations, turns and tasks. The first test tier samples them.
class BrokenRecordWriteIT {
  @ParameterizedTest
  @EnumSource
  void theResultIsTheSame(Break how) {
    assertThat(ModelWire.breakingAtEach(how, BrokenRecordWriteIT::run)).isGreaterThan(8);
  }

  private static void run(ModelWire wire) {
    SiteWorld world = new SiteWorld(1);
    ModelSite east = world.first(1);
    east.cluster.requests.recordWire = wire;
    world.settle();
    ModelSite west = world.join("west", 2);
    west.cluster.requests.recordWire = wire;
    world.settle();

    east.roll();
    west.pod(0).drain();
    world.settle();
    world.destroy(east);
    world.run(10);
    assertThat(west.runTask("giveUpSite: {site: 'east'}")).startsWith("SUCCEEDED");
    assertThat(west.runTask("takeOwnership: {}")).startsWith("SUCCEEDED");
    world.settle();

    assertThat(west.condition("SitesHealthy"))
        .endsWith("sites with members: west; the owner is west");
  }
}
