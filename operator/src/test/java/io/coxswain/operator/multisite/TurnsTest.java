package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three sites of one voter each, so any two stops at once cost the quorum.
class TurnsTest {
  private final SiteWorld world = new SiteWorld(1).start(1, 1, 1);
  private final ModelSite east = world.site("east");
  private final ModelSite west = world.site("west");

  private List<StorePod> pods() {
    return world.sites.stream().map(site -> site.pod(0)).toList();
  }

  @Test
  void allSitesRestartAtOnce() {
    List<StorePod> before = pods();
    world.sites.forEach(ModelSite::roll);
    world.settle();

    assertThat(pods()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void allSitesAreDrainedAtOnce() {
    List<StorePod> before = pods();
    before.forEach(StorePod::drain);
    world.settle();

    assertThat(pods()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void aDrainWaitsForAVoterInAnotherSite() {
    east.pod(0).crash(100);
    world.run(10);
    StorePod drained = west.pod(0);
    drained.drain();
    world.run(80);
    assertThat(drained.isTerminating()).isFalse();

    world.settle();
    assertThat(drained.isGone()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void longCordonsDoNotStarveAnotherSite(int cordons) {
    pods().subList(0, cordons).forEach(pod -> pod.cordoned = true);
    world.run(60);
    StorePod pod = world.site("north").pod(0);
    world.site("north").roll();
    long since = world.now;
    world.await("north has restarted", pod::isGone);

    // Waiting sites race for each turn.
    assertThat(world.now - since).isLessThan(cordons == 1 ? 60 : 600);
  }

  @Test
  void aTaskEndsTheTurnOfAnOperatorThatIsDown() {
    assertThat(east.tasks.run("endTurn: {site: 'west'}"))
        .isEqualTo("REJECTED: site west does not have the turn");
    west.roll();
    world.await("west has the turn", west::hasOpenTurn);
    west.operator.stop();
    StorePod pod = east.pod(0);
    east.roll();
    world.run(200);
    assertThat(east.condition("Progressing")).contains("WaitingForTurn", "the turn of site west");
    assertThat(pod.isTerminating()).isFalse();

    assertThat(east.tasks.run("endTurn: {site: 'west'}")).startsWith("SUCCEEDED");
    world.await("east has restarted", pod::isGone);
    west.operator.start();
    world.settle();
  }

  @ParameterizedTest
  @ValueSource(strings = {"endTurn", "giveUpSite"})
  void aTaskThatWaitsForTheTurnDoesNotHoldUpTheRemedy(String remedy) {
    west.roll();
    world.await("west has the turn", west::hasOpenTurn);
    west.operator.stop();
    east.tasks.create("restart: {}");
    east.await("Progressing", "WaitingForTurn");

    world.destroy(west);
    world.run(10);
    assertThat(east.tasks.run(remedy + ": {site: 'west'}, deadlineSeconds: 60"))
        .startsWith("SUCCEEDED");
  }
}
