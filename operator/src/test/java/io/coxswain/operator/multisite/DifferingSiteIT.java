package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member's hash differs in a cluster with one member in each site.
class DifferingSiteIT {
  private final SiteWorld world = new SiteWorld(1).start(1, 1, 1);

  @ParameterizedTest
  @CsvSource({"east, east", "west, east", "west, west"})
  void itsOwnSiteRemovesItAndDisarmsTheAlarmAtAnotherSite(String differs, String leads) {
    ModelSite site = world.site(differs);
    StoreMember wrong = site.pod(0).member();
    world.store().elect(world.site(leads).pod(0).member());
    wrong.hash = 1;
    world.store().corruptAlarms.add(wrong.id);

    world.await("writes resume", () -> world.store().corruptAlarms.isEmpty());

    assertThat(world.store().voters()).hasSize(2).doesNotContain(wrong);
    assertThat(site.await("Ready", "VolumeKept")).contains("only correct copy");
    assertThat(site.cluster.volumes).hasSize(1);

    site.cluster.volumes.clear();
    world.settle();
    assertThat(world.store().voters()).hasSize(3);
  }
}
