package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The settings that all sites share, and moving a cluster to another site.
class OwnerSiteIT {
  private static final String USERS = "{auth: {users: [{name: 'app', root: true}]}}";

  private final SiteWorld world = new SiteWorld(1).start(2, 1);
  private final ModelSite east = world.site("east");
  private final ModelSite west = world.site("west");

  @Test
  void allSitesUseTheOwnersQuota() {
    east.edit("{store: {quota: '100Mi'}}");
    world.settle();
    west.edit("{store: {quota: '200Mi'}}");
    world.run(30);

    assertThat(west.condition("SitesHealthy"))
        .contains("False SiteSpecDiffers", "the owner site east in spec.store");
    assertThat(world.store().members)
        .extracting(member -> member.space.quotaBytes())
        .containsOnly(100L << 20);
  }

  @Test
  void aNewOwnerDoesNotDropUsersUnasked() {
    east.edit(USERS);
    world.settle();

    assertThat(west.runTask("takeOwnership: {}")).contains("REJECTED", "spec.auth");
    west.edit(USERS);
    assertThat(west.runTask("takeOwnership: {}")).startsWith("SUCCEEDED");
    world.settle();
    assertThat(world.store().users.state().users()).containsKey("app");
  }

  @Test
  void theOwnerLeavesOnlyAfterAnotherSiteHasTakenOver() {
    west.edit("{replicas: 3}");
    world.settle();
    east.edit("{site: {leave: true}}");
    assertThat(east.await("Ready", "cannot leave")).contains("it is the owner", "takeOwnership");
    assertThat(world.store().voters()).hasSize(5);

    assertThat(west.runTask("takeOwnership: {}")).isEqualTo("SUCCEEDED: site west is the owner");
    world.settle();
    assertThat(east.cluster.volumes).isEmpty();

    world.destroy(east);
    west.roll();
    world.settle();
    assertThat(world.store().voterNames())
        .containsExactly("config-west-0", "config-west-1", "config-west-2");
    assertThat(west.condition("SitesHealthy"))
        .endsWith("sites with members: west; the owner is west");
  }

  @Test
  void aLeavingSiteTransfersLeadershipOnlyOnce() {
    assertThat(west.runTask("takeOwnership: {}")).startsWith("SUCCEEDED");
    world.store().elect(east.pod(1).member());
    long term = world.store().term;

    east.edit("{site: {leave: true}}");
    world.settle();

    assertThat(world.store().voterNames()).containsExactly("config-west-0");
    assertThat(world.store().term).isEqualTo(term + 1);
  }

  @Test
  void aSiteThatHasLeftCanReturn() {
    west.edit("{site: {leave: true}}");
    world.settle();
    assertThat(world.store().voters()).hasSize(2);

    west.edit("{site: {leave: false}}");
    world.settle();
    assertThat(world.store().voters()).hasSize(3);
  }

  @Test
  void aRestoreIsRejected() {
    assertThat(east.runTask("restore: {from: {backup: 'nightly'}}"))
        .contains("REJECTED", "the other sites would keep serving the old data");
  }
}
