package io.coxswain.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/// The tests share the three sites of `deploy/local/sites`, so the one that gives up a site runs last.
@EndToEnd(
    "A cluster in three sites survives the loss of each, updates beside drains, and moves its"
        + " leader to the writers.")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SitesTest {
  private static final String SCRIPT = TestBed.inRepository("deploy/local/sites");
  private static final int MEMBERS = 5;
  private static final int QUORUM = 3;

  /// At 40 ms each, these writes outlast the two minutes after which the leader could move again.
  private static final int WRITES_TO_STAY = 3200;

  private final KubernetesClient kubernetes = TestBed.connect();
  private final Site east = new Site(kubernetes, "east", "config");
  private final Site west = new Site(kubernetes, "west", "config-west");
  private final Site north = new Site(kubernetes, "north", "config-north");
  private final List<Site> sites = List.of(east, west, north);

  @BeforeAll
  void createSites() {
    Commands.run(SCRIPT, "down").ok();
    Reporter.say("%s", Commands.run(SCRIPT).ok());
  }

  @BeforeEach
  void awaitAllSites() {
    sites.forEach(site -> site.awaitHealthy(MEMBERS));
  }

  @AfterEach
  void reconnect() {
    sites.forEach(Site::gatherEvidence);
    Commands.run(SCRIPT, "reconnect").ok();
  }

  @AfterAll
  void removeSites() {
    kubernetes.close();
    Commands.run(SCRIPT, "down").ok();
  }

  @Test
  @Order(0)
  void aSiteThatIsNotTheOwnerShowsAllSitesAndServesRoot() {
    String inWest = "kubectl coxswain %s config-west -n west";
    TestBed.type(inWest.formatted("connect") + " --user app -- etcdctl put greeting ahoy");

    assertThat(TestBed.type("kubectl coxswain connect config -n east -- etcdctl get greeting"))
        .contains("ahoy");
    assertThat(TestBed.type(inWest.formatted("connect") + " -- etcdctl user list")).contains("app");
    Pattern roundTrips = Pattern.compile("north +tie-breaker.*\\d ?ms.*\\d ?ms");
    assertThat(
            TestBed.type(
                inWest.formatted("status"), answer -> roundTrips.matcher(answer.text()).find()))
        .contains("to east", "to west", "to north");
  }

  @Test
  @Order(1)
  void theLeaderFollowsTheWritersAndStays() {
    Site from = leadingSite();
    Site to = otherThan(from);
    try (Load load = from.startLoad()) {
      load.awaitMoreWrites(500);
      checkHistories(load);
    }
    long began = System.nanoTime();
    try (Load load = to.startLoad()) {
      to.store().await("the leader in " + to.name(), to::leads);
      Reporter.say(
          "the leader followed after %d s",
          Duration.ofNanos(System.nanoTime() - began).toSeconds());
      long enough = load.acknowledged() + WRITES_TO_STAY;
      while (load.acknowledged() < enough) {
        load.awaitMoreWrites(50);
        assertThat(to.store().status().orElseThrow()).matches(status -> !from.leads(status));
      }
      checkHistories(load);
    }
  }

  /// The cluster is over five minutes old by now, so its timeouts are tuned, and two of them are a short time.
  @Test
  @Order(2)
  void eachSiteIsCutOff() {
    Site first = leadingSite();
    Site second = otherThan(first);
    try (Load inFirst = first.startLoad();
        Load inSecond = second.startLoad()) {
      inSecond.awaitMoreWrites(50);
      cutOff(north, first, inFirst);
      cutOff(first, second, inSecond);
      cutOff(second, first, inFirst);
      checkHistories(inFirst, inSecond);
    }
  }

  private void cutOff(Site lost, Site survivor, Load load) {
    load.awaitMoreWrites(50);
    StoreClusterStatus before = survivor.awaitHealthy(MEMBERS);
    long electionMillis = requireNonNull(before.timing()).electionMillis();
    load.resetLongestGap();

    Commands.run(SCRIPT, "cut", lost.name()).ok();

    load.awaitMoreWrites(50);
    long gap = load.longestGap().toMillis();
    Reporter.say(
        "%s is cut off, %s the leader: no write for %d ms, or %.1f election timeouts of %d ms",
        lost.name(),
        lost.leads(before) ? "with" : "without",
        gap,
        (double) gap / electionMillis,
        electionMillis);
    assertThat(survivor.store().awaitReason("SitesHealthy", "SiteUnreachable"))
        .contains(lost.name());
    lost.store().await("unavailable", status -> StoreUnderTest.is(status, "Available", "False"));
    Commands.run(SCRIPT, "reconnect").ok();
    awaitAllSites();
  }

  @Test
  @Order(3)
  void allSitesUpdateAtOnceBesideDrains() {
    String tag = "next";
    sites.forEach(site -> tagImage(site.store().pods().getFirst(), tag));
    try (Load inEast = east.startLoad();
        Load inWest = west.startLoad();
        RunningMembers running = new RunningMembers(kubernetes, sites);
        ExecutorService drains = Executors.newVirtualThreadPerTaskExecutor()) {
      inEast.awaitMoreWrites(20);
      for (Site site : sites) {
        site.store()
            .patch(
                "{\"spec\":{\"image\":{\"tag\":\"%s\"},\"update\":{\"minStableSeconds\":5}}}"
                    .formatted(tag));
      }
      sites.stream()
          .map(site -> CompletableFuture.runAsync(() -> drain(site), drains))
          .toList()
          .forEach(CompletableFuture::join);
      awaitAllSites();

      assertThat(sites.stream().flatMap(site -> site.store().pods().stream()).map(SitesTest::image))
          .hasSize(MEMBERS)
          .allMatch(image -> image.endsWith(":" + tag));
      Reporter.say(
          "at least %d members ran during the update; no write for %d ms in east and %d ms in west",
          running.fewest(), inEast.longestGap().toMillis(), inWest.longestGap().toMillis());
      assertThat(running.fewest()).isBetween(QUORUM, MEMBERS - 1);
      checkHistories(inEast, inWest);
    }
  }

  /// Cordons the site's node, and tries to evict all of its members until one is gone. That member
  /// has no other node, so the drain ends there.
  private void drain(Site site) {
    List<Pod> pods = site.store().pods();
    List<String> uids = site.store().podUids();
    String node = pods.getFirst().getSpec().getNodeName();
    try {
      Await.until(
          "an eviction in " + site.name(),
          StoreUnderTest.PATIENCE,
          () ->
              TestBed.kubectl(
                  "drain",
                  node,
                  "--pod-selector=coxswain.dev/cluster=" + site.cluster(),
                  "--timeout=10s"),
          _ -> !site.store().podUids().containsAll(uids));
    } finally {
      TestBed.kubectl("uncordon", node).ok();
    }
  }

  /// Gives the pod's image another tag on its node.
  private static void tagImage(Pod pod, String tag) {
    String image = image(pod);
    Commands.run(
            TestBed.script("enter"),
            pod.getSpec().getNodeName(),
            "ctr",
            "--namespace=k8s.io",
            "images",
            "tag",
            "--force",
            image,
            image.replaceFirst("[^:]+$", tag))
        .ok();
  }

  private static String image(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .filter(container -> container.getName().equals("store"))
        .findFirst()
        .orElseThrow()
        .getImage();
  }

  @Test
  @Order(4)
  void aLostSiteStaysUntilItIsGivenUp() {
    try (Load load = west.startLoad()) {
      load.awaitMoreWrites(20);
      west.run("giveUpSite: {site: north}", Phase.REJECTED);
      Commands.run(SCRIPT, "cut", east.name()).ok();
      west.store().awaitReason("SitesHealthy", "SiteUnreachable");
      east.store().await("unavailable", status -> StoreUnderTest.is(status, "Available", "False"));

      assertThat(east.run("recoverQuorum: {}", Phase.REJECTED)).contains("abandonSites");
      load.awaitMoreWrites(700);
      assertThat(Site.members(west.store().status().orElseThrow())).hasSize(MEMBERS);

      west.run("giveUpSite: {site: east}", Phase.SUCCEEDED);
      west.store().awaitReason("SitesHealthy", "NoOwnerSite");
      west.run("takeOwnership: {}", Phase.SUCCEEDED);

      Commands.run(SCRIPT, "reconnect").ok();
      load.awaitMoreWrites(300);
      for (Site site : List.of(west, north)) {
        assertThat(Site.members(site.awaitHealthy(3)))
            .noneMatch(member -> east.name().equals(member.site()));
      }
      assertThat(east.store().status().orElseThrow())
          .matches(status -> !StoreUnderTest.is(status, "Available", "True"));
      checkHistories(load);
    }
  }

  private Site leadingSite() {
    StoreClusterStatus status =
        east.store().await("a leader in east or west", now -> east.leads(now) || west.leads(now));
    return east.leads(status) ? east : west;
  }

  private Site otherThan(Site site) {
    return site.equals(east) ? west : east;
  }

  private static void checkHistories(Load... loads) {
    for (Load load : loads) {
      load.awaitMoreWrites(20);
      assertThat(load.stop().violations()).isEmpty();
    }
  }
}
