package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three sites of one voter each, so any two stops at once cost the quorum.
public class TurnsIT {
  private final SiteWorld world = new SiteWorld(1).start(1, 1, 1);
  private final ModelSite east = world.site("east");
  private final ModelSite west = world.site("west");

  /// For the mutation tests. The seed chooses the scenario.
  public static final class Door implements LongConsumer {
    private static final List<Consumer<TurnsIT>> SCENARIOS =
        List.of(
            TurnsIT::allSitesAreDrainedAtOnce,
            TurnsIT::aTurnOutlastsItsOpenBudgetAndTheLastEviction,
            TurnsIT::aRemovalWaitsForATerminatingVoterInAnotherSite,
            TurnsIT::aDrainWaitsForAVoterInAnotherSite,
            TurnsIT::allSitesRestartAtOnce,
            test -> test.longCordonsDoNotStarveAnotherSite(1));

    @Override
    public void accept(long seed) {
      SCENARIOS.get(Math.floorMod(seed, SCENARIOS.size())).accept(new TurnsIT());
    }
  }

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

  /// The eviction comes so late that the turn would not wait for the voter to return.
  @Test
  void aTurnOutlastsItsOpenBudgetAndTheLastEviction() {
    openBudget(east);
    east.cluster.refusedKinds.add("PodDisruptionBudget");
    east.pod(0).cordoned = false;
    west.pod(0).cordoned = true;
    world.run(150);

    assertThat(east.kubernetes.evict(east.pod(0))).isTrue();
    east.cluster.refusedKinds.clear();
    east.kubernetes.startSeconds = 20;
    world.await("west is evicted", () -> west.kubernetes.evict(west.pod(0)));

    assertThat(east.pod(0).member().isStaying()).isTrue();
  }

  @Test
  void aRemovalWaitsForATerminatingVoterInAnotherSite() {
    openBudget(east);
    assertThat(east.kubernetes.evict(east.pod(0))).isTrue();
    west.edit("{site: {leave: true}}");
    world.settle();

    assertThat(world.store().voterNames()).containsExactly("config-0", "config-north-0");
  }

  @Test
  void aTurnForARemovalLetsNoDrainTakeTheRemainingQuorum() {
    SiteWorld two = new SiteWorld(1).start(2, 1);
    ModelSite larger = two.site("east");
    larger.edit("{replicas: 1}");
    two.await(
        "the voter is removed",
        () -> {
          assertThat(larger.kubernetes.evict(larger.pod(0))).isFalse();
          return two.store().voters().size() == 2;
        });
  }

  @Test
  void theOnlySiteThatReachesBothOthersIsNotDrained() {
    ModelSite north = world.site("north");
    StorePod drained = north.pod(0);
    world.store().elect(drained.member());
    world.cut(east, west);
    world.run(20);
    drained.drain();
    world.run(120);
    assertThat(north.pod(0)).isSameAs(drained);

    world.network.heal();
    world.settle();
    assertThat(north.pod(0)).isNotSameAs(drained);
  }

  /// The leader is in the north, so that its view of this site lags.
  private void openBudget(ModelSite site) {
    world.store().elect(world.site("north").pod(0).member());
    site.pod(0).cordoned = true;
    world.await(
        "the budget is open", () -> site.cluster.observedMinAvailable().equals(Optional.of(0)));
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
    assertThat(east.runTask("endTurn: {site: 'west'}"))
        .isEqualTo("REJECTED: site west does not have the turn");
    west.roll();
    world.await("west has the turn", west::hasOpenTurn);
    west.operator.stop();
    StorePod pod = east.pod(0);
    east.roll();
    world.run(200);
    assertThat(east.condition("Progressing")).contains("WaitingForTurn", "the turn of site west");
    assertThat(pod.isTerminating()).isFalse();

    assertThat(east.runTask("endTurn: {site: 'west'}")).startsWith("SUCCEEDED");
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
    east.createTask("restart: {}");
    east.await("Progressing", "WaitingForTurn");

    world.destroy(west);
    world.run(10);
    assertThat(east.runTask(remedy + ": {site: 'west'}, deadlineSeconds: 60"))
        .startsWith("SUCCEEDED");
  }
}
