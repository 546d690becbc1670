package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.view.CertificateSources;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Giving up a site, and recovering a quorum without the other sites.
class LostSiteIT {
  private static final String GIVE_UP_WEST = "giveUpSite: {site: 'west'}";
  private static final String ABANDON = "recoverQuorum: {abandonSites: ['west', 'north']}";

  private final SiteWorld world = new SiteWorld(1).start(2, 2, 1);
  private final ModelSite east = world.site("east");
  private final ModelSite west = world.site("west");
  private final ModelSite north = world.site("north");

  @Test
  void onlyAnotherSiteThatIsLostCanBeGivenUp() {
    assertThat(east.runTask(GIVE_UP_WEST)).contains("REJECTED", "is healthy", "spec.site.leave");
    assertThat(west.runTask(GIVE_UP_WEST)).contains("REJECTED", "west is this site");
    assertThat(east.runTask("giveUpSite: {site: 'south'}")).contains("REJECTED", "no site south");
  }

  @Test
  void aSiteWithoutAHealthyMemberIsUnavailableToItsClients() {
    west.pod(0).crash(60);
    world.run(20);
    assertThat(west.condition("Available")).startsWith("True");

    west.pod(1).crash(40);
    world.run(20);
    assertThat(west.condition("Available")).contains("False MembersUnhealthy", "use another site");
    assertThat(east.condition("Available")).startsWith("True");

    world.settle();
    assertThat(west.condition("Available")).startsWith("True");
  }

  @Test
  void theMinorityCanRemoveNobody() {
    world.isolate(east);
    assertThat(east.await("Available", "may only be cut off")).doesNotStartWith("True");

    assertThat(east.runTask(GIVE_UP_WEST + ", deadlineSeconds: 30"))
        .contains("REJECTED", "waiting for a quorum");
    assertThat(east.runTask("recoverQuorum: {}"))
        .contains("REJECTED", "abandonSites to [north, west]");
    assertThat(east.runTask("recoverQuorum: {abandonSites: ['west']}")).startsWith("REJECTED");
    assertThat(west.condition("SitesHealthy"))
        .contains("False SiteUnreachable", "no member in east");

    world.network.heal();
    world.settle();
    assertThat(world.store().voters()).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSiteThatWasGivenUpStaysOutAndItsNameCanBeReused(boolean keptJoinSecret) {
    if (!keptJoinSecret) {
      west.cluster.sources = CertificateSources.NONE;
    }
    world.isolate(west);
    world.run(10);
    assertThat(east.runTask(GIVE_UP_WEST)).startsWith("SUCCEEDED");
    world.run(30);

    world.network.heal();
    world.run(60);
    // The others no longer accept its own certificate.
    assertThat(west.condition("SitesHealthy"))
        .startsWith(keptJoinSecret ? "False SiteGivenUp" : "False SiteUnreachable");
    assertThat(west.condition("Available"))
        .startsWith(keptJoinSecret ? "False SiteGivenUp" : "False QuorumLost");
    assertThat(world.store().members).hasSize(3);

    world.destroy(west);
    world.join("west", 2);
    world.settle();
    assertThat(world.store().voters()).hasSize(5);
  }

  @Test
  void aLostOwnerLosesItsTurnAndIsSucceeded() {
    east.roll();
    world.await("east has the turn", east::hasOpenTurn);
    world.destroy(east);
    world.run(10);

    assertThat(west.runTask("giveUpSite: {site: 'east'}"))
        .contains("SUCCEEDED", "it was the owner");
    assertThat(north.await("SitesHealthy", "NoOwnerSite")).contains("takeOwnership");
    assertThat(west.runTask("takeOwnership: {}")).startsWith("SUCCEEDED");
    north.roll();
    world.settle();
  }

  @Test
  void aRecoveryWaitsWhileAnAbandonedMemberResponds() {
    world.destroy(north);
    west.pod(1).crash(1000);
    east.pod(1).crash(1000);

    assertThat(east.runTask(ABANDON + ", deadlineSeconds: 90"))
        .contains("REJECTED", "config-west-0 in site west is still running");
    assertThat(world.groups).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"east", "west"})
  void theLastSiteRecoversAndInvitesAnother(String name) {
    ModelSite last = world.site(name);
    List.of(last == east ? west : east, north).forEach(world::destroy);

    assertThat(
            last.runTask(
                "recoverQuorum: {survivor: '%s', abandonSites: ['east', 'west', 'north']}"
                    .formatted(last.pod(0).name)))
        .startsWith("SUCCEEDED");
    if (last == west) {
      last.await("SitesHealthy", "NoOwnerSite");
      assertThat(last.runTask("takeOwnership: {}")).contains("REJECTED", "settings are unknown");
      assertThat(last.runTask("takeOwnership: {acceptDifferences: true}")).startsWith("SUCCEEDED");
    }
    last.await("Ready", "delete pvc");
    last.cluster.volumes.remove(last.names.volume(last.names.pod(1)));
    world.settle();
    world.join("north", 1);
    world.settle();

    assertThat(world.groups).hasSize(2);
    assertThat(world.store().voters()).hasSize(3);
  }
}
