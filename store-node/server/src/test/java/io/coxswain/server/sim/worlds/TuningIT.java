package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Campaign.Trigger;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The long form of [TuningTest]: more seeds, and hours of simulated time.
class TuningIT {
  static LongStream seeds() {
    return LongStream.range(TuningTest.SEEDS, Seeds.EXHAUSTIVE ? 8 : 4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everySeededScenarioHolds(long seed) {
    new TuningTest.Door().accept(seed);
  }

  @Test
  void aCalmClusterSettlesWithinTenMinutesThoughItsLeaderChanges() {
    TunedCluster tuned = new TunedCluster(1, "--tempo=auto");
    tuned.seconds(70);
    tuned.leader().mayHandOver(Duration.ofMinutes(1));
    var _ = tuned.leading().leadership().stepDown(0);
    tuned.seconds(40);
    assertThat(tuned.trigger()).isEqualTo(Trigger.HAND_OVER);
    assertThat(tuned.electionMillis()).isEqualTo(1000);
    assertThat(tuned.assessment().getSettlesInMillis() / 1000).isBetween(110L, 130L);
    long term = tuned.term();

    tuned.seconds(135);
    assertThat(tuned.electionMillis()).isEqualTo(300);

    tuned.seconds(30 * 60);
    assertThat(tuned.electionMillis()).isEqualTo(300);
    assertThat(tuned.term()).isEqualTo(term);
    assertThat(tuned.assessment().getFindingsList()).isEmpty();
  }

  @Test
  void theTimeoutsFitAgainSoonAfterACauseEndsAndLaterWhenItReturns() {
    TunedCluster tuned = lowered();
    List<Integer> waits = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      holdUpTheQuorum(tuned, 40);
      waits.add(secondsUntilLowered(tuned));
    }

    assertThat(waits.getFirst()).isLessThan(300);
    assertThat(waits).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void whatRollingRestartsOnBusyHostsRaiseIsUndoneWithinTwoMinutesOfTheLastStart() {
    TunedCluster tuned = lowered();
    for (int restart = 0; restart < 3; restart++) {
      for (SimulatedHost host : tuned.cluster.hosts()) {
        host.kill();
        tuned.seconds(2);
        host.start();
        tuned.seconds(4);
        holdUpTheQuorum(tuned, 20);
      }

      assertThat(24 + secondsUntilLowered(tuned)).isLessThan(120);
      assertThat(tuned.assessment().getFindingsList())
          .noneMatch(finding -> finding.getCause().startsWith("Network"));
    }
  }

  private static TunedCluster lowered() {
    TunedCluster tuned = new TunedCluster(2, "--tempo=auto");
    tuned.seconds(300);
    assertThat(tuned.electionMillis()).isEqualTo(300);
    return tuned;
  }

  private static void holdUpTheQuorum(TunedCluster tuned, int seconds) {
    for (int i = 0; i < seconds; i += 4) {
      tuned.followers().forEach(host -> TunedCluster.pause(host, 700));
      tuned.seconds(4);
    }
    assertThat(tuned.electionMillis()).isGreaterThan(700);
  }

  private static int secondsUntilLowered(TunedCluster tuned) {
    int seconds = 0;
    for (; tuned.electionMillis() > 300 && seconds < 900; seconds++) {
      tuned.seconds(1);
    }
    return seconds;
  }
}
