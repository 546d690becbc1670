package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.site.Coordination;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ObjectView;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// How a cluster comes to span several sites, and the mistakes on the way.
class JoinSitesIT {
  private final SiteWorld world = new SiteWorld(1);

  @Test
  void twoSitesJoinAtOnce() {
    world.start(2, 2, 1);

    assertThat(world.store().voterNames())
        .containsExactly(
            "config-0", "config-1", "config-north-0", "config-west-0", "config-west-1");
    for (ModelSite site : world.sites) {
      assertThat(site.condition("SitesHealthy"))
          .isEqualTo(
              "True SitesConnected: sites with members: east, north, west; the owner is east");
      assertThat(site.condition("TopologyHealthy")).contains("survives the loss of any one site");
      assertThat(site.kubernetes.evict(site.pod(0))).isFalse();
    }
  }

  @Test
  void oneOfTwoSitesHoldsTheQuorum() {
    world.start(2, 1);

    assertThat(world.site("west").condition("TopologyHealthy"))
        .startsWith("False SiteHoldsQuorum")
        .contains("east");
  }

  @Test
  void aSiteAddsNoMemberUntilTheOthersTrustIt() {
    ModelSite east = world.start(2).site("east");
    east.kubernetes.mountSeconds = 90;
    ModelSite west = world.join("west", 1);
    world.run(60);

    assertThat(west.condition("SitesHealthy")).contains("JoiningSites", "trust this site's CA");
    assertThat(west.condition("Degraded")).endsWith("this site is joining the cluster");
    assertThat(world.store().members).hasSize(2);
    world.settle();
    assertThat(world.store().voters()).hasSize(3);
  }

  @Test
  void theJoinSecretIsNeededOnlyForTheJoin() {
    ModelSite west = world.start(2).join("west", 1);
    west.cluster.sources = CertificateSources.NONE;
    world.run(30);
    assertThat(west.condition("Ready"))
        .contains("False", "credentialsSecretName must name a Secret");
    assertThat(west.pods()).isEmpty();

    west.copyJoinSecret(world.site("east"));
    world.settle();
    west.cluster.sources = CertificateSources.NONE;
    assertThat(west.runTask("replaceMember: {member: 'config-west-0'}")).startsWith("SUCCEEDED");
  }

  @Test
  void aSiteThatReachesNoMemberDoesNotBootstrap() {
    ModelSite west = world.start(1).join("west", 3);
    world.isolate(west);
    world.run(60);

    assertThat(west.condition("Ready"))
        .contains("False", "cannot join", "https://config-0.east.test:2380");
    assertThat(west.pods()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRunningClusterBecomesTheFirstSite(int replicas) {
    ModelSite east = world.plain(replicas);
    world.settle();
    List<StoreMember> before = world.store().voters();

    east.declareSite();
    world.settle();

    assertThat(world.store().voters())
        .isEqualTo(before)
        .allMatch(member -> member.url.endsWith(".east.test:2380"));
    assertThat(east.condition("SitesHealthy")).contains("True", "the owner is east");
  }

  @Test
  void theFirstSiteKeepsItsUrlsWhilePeerUrlIsWrong() {
    ModelSite east = world.first(2);
    east.edit("{site: {peerURL: 'https://{member}.typo.test:2380'}}");

    assertThat(east.await("Ready", "keeps its peer URL"))
        .contains("False", "config-0.typo.test", "correct spec.site.peerURL");
    assertThat(east.condition("Available")).startsWith("True");

    east.declareSite();
    world.settle();
    assertThat(east.pod(0).member().url).isEqualTo("https://config-0.east.test:2380");
  }

  @ParameterizedTest
  @CsvSource({
    "10, no member of this site has joined yet",
    "100, the leader has no contact with it"
  })
  void aJoiningSiteCorrectsItsPeerUrl(int afterSeconds, String message) {
    ModelSite west = world.start(2).join("west", 1);
    west.edit("{site: {peerURL: 'https://{member}.typo.test:2380'}}");
    world.await("the learner is added", () -> world.store().members.size() == 3);
    world.run(afterSeconds);
    assertThat(west.condition("Ready")).contains("False", message);
    assertThat(world.store().voters()).hasSize(2);

    west.declareSite();
    world.settle();
    assertThat(west.pod(0).member().url).isEqualTo("https://config-west-0.west.test:2380");
  }

  @Test
  void aVoterGetsANewUrlOnceItIsRouted() {
    ModelSite west = world.start(1, 1, 1).site("west");
    west.edit("{site: {peerURL: 'https://{member}.new.test:2380'}}");
    west.await("Progressing", "keeps its peer URL");

    west.domains.add("new.test");
    world.settle();
    assertThat(west.pod(0).member().url).isEqualTo("https://config-west-0.new.test:2380");
  }

  @ParameterizedTest
  @CsvSource({
    "west, config-other, another StoreCluster has registered as site west",
    "west, config-west, another StoreCluster has registered as site west",
    "north, config-west, the StoreCluster of site west is also named config-west"
  })
  void aDuplicateNameChangesNothing(String site, String storeCluster, String message) {
    world.start(2, 1);
    Coordination before = world.store().coordination();
    ModelSite duplicate = world.join(site, storeCluster, 1);
    world.run(60);

    assertThat(duplicate.condition("Ready")).contains("False", message);
    assertThat(duplicate.pods()).isEmpty();
    assertThat(world.store().coordination()).isEqualTo(before);
    assertThat(world.store().members).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAbandonedLearnerMakesRoom(boolean started) {
    ModelSite west = world.start(2).join("west", 1);
    world.await(
        "the learner is listed",
        () ->
            world.store().members.stream()
                .anyMatch(member -> member.learner && member.name.isEmpty() != started));
    world.destroy(west);

    ModelSite north = world.join("north", 1);
    world.run(100);
    assertThat(north.pods()).as("before twice the join deadline").isEmpty();
    world.settle();

    assertThat(world.store().members)
        .extracting(member -> member.name)
        .containsExactly("config-0", "config-1", "config-north-0");
  }

  @Test
  void oneSiteRotatesItsCaWithoutLosingALink() {
    ModelSite west = world.start(1, 1, 1).site("west");
    world.sites.forEach(site -> site.kubernetes.mountSeconds = 60);
    X509Certificate old = west.kubernetes.peerSecret().trustedCas().getFirst();
    west.edit("{tls: {authorityTrustDelay: '2m'}}");
    west.cluster.delete(new ObjectView.Key("Secret", west.names.memberCaSecret()));

    world.await(
        "no site trusts the old CA",
        () -> {
          assertThat(world.store().members).allMatch(member -> member.reaches.size() == 3);
          return world.sites.stream()
              .noneMatch(site -> site.pod(0).mounted.trustedCas().contains(old));
        });
    world.settle();
  }

  @ParameterizedTest
  @CsvSource({"east, false", "west, false", "east, true", "west, true"})
  void aLostStatusIsRebuilt(String name, boolean isolated) {
    ModelSite site = world.start(1, 1, 1).site(name);
    SitesStatus before = site.cluster.status.sites();
    StorePod pod = site.pod(0);
    if (isolated) {
      world.isolate(site);
      pod.crash(20);
    }

    site.cluster.status = StoreClusterStatus.UNWRITTEN;
    for (int second = 0; second < 40; second++) {
      world.run(1);
      assertThat(site.kubernetes.evict(pod)).as("an eviction after %d s", second).isFalse();
      assertThat(site.cluster.membersConfig).containsEntry("initial-cluster-state", "existing");
    }
    world.network.heal();
    world.settle();

    assertThat(site.cluster.status.sites()).isEqualTo(before);
    assertThat(site.pods()).containsExactly(pod);
  }
}
