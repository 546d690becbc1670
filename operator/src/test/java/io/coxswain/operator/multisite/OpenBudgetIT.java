package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Three sites of one voter each, with `spec.site.evictions: WhileHealthy`.
class OpenBudgetIT {
  private final SiteWorld world = new SiteWorld(1).start(1, 1, 1);
  private final ModelSite east = world.site("east");
  private final ModelSite west = world.site("west");

  OpenBudgetIT() {
    world.sites.forEach(site -> site.edit("{site: {evictions: 'WhileHealthy'}}"));
    world.settle();
  }

  @Test
  void anEvictionNeedsNoTurnButASpareVoter() {
    east.pod(0).crash(60);
    world.run(20);
    assertThat(west.kubernetes.evict(west.pod(0))).isFalse();

    world.settle();
    world.run(15);
    assertThat(west.kubernetes.evict(west.pod(0))).isTrue();
  }

  @Test
  void theTurnOfAnotherSiteClosesTheBudget() {
    east.pod(0).cordoned = true;
    world.await("east has the turn", east::hasOpenTurn);
    world.run(15);
    assertThat(west.kubernetes.evict(west.pod(0))).isFalse();
  }

  @Test
  void restartsStillTakeTurns() {
    List<StorePod> before = world.sites.stream().map(site -> site.pod(0)).toList();
    world.sites.forEach(ModelSite::roll);
    world.settle();
    assertThat(before).allMatch(StorePod::isGone);
  }
}
