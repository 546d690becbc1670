package io.coxswain.server.sim.worlds;

import static io.coxswain.server.sim.worlds.TunedCluster.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.raft.Timing;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Restarts members with other values of `--heartbeat-interval` and `--election-timeout`.
class TimingFlagsTest {
  private static final String[] SLOW = {"--heartbeat-interval=1500", "--election-timeout=7500"};
  private static final String[] MEDIUM = {"--heartbeat-interval=200", "--election-timeout=2000"};
  private static final String[] DEFAULTS = {"--heartbeat-interval=100", "--election-timeout=1000"};

  @Test
  void aHeartbeatAboveTheOldTimeoutAppliesAndRevertsWithoutAnElection() {
    TunedCluster tuned = new TunedCluster(1);
    SimulatedHost follower = tuned.followers().getFirst();
    long term = tuned.term();

    restart(tuned, follower, SLOW);
    assertThat(timing(tuned).heartbeatNanos()).isEqualTo(1500 * MILLI);
    assertThat(tuned.electionMillis()).isEqualTo(7500);

    restart(tuned, follower, DEFAULTS);
    assertThat(tuned.electionMillis()).isEqualTo(1000);
    assertThat(tuned.term()).isEqualTo(term);
  }

  @Test
  void aRollingRestartAndAFullRestartEachChangeTheTimeoutsOnce() {
    TunedCluster tuned = new TunedCluster(2);

    tuned.cluster.hosts().forEach(host -> restart(tuned, host, MEDIUM));
    assertThat(tuned.electionMillis()).isEqualTo(2000);
    restartAll(tuned, SLOW);

    assertThat(tuned.electionMillis()).isEqualTo(7500);
    assertThat(timing(tuned).epoch()).isEqualTo(3);
  }

  @Test
  void unchangedFlagsDoNotUndoALaterChange() {
    TunedCluster tuned = new TunedCluster(3, MEDIUM);
    restart(tuned, tuned.followers().getFirst(), SLOW);
    Timing manual = new Timing(3, 300 * MILLI, 3000 * MILLI, 1000 * MILLI);
    tuned.cluster.await("the change", tuned.leading().requests().proposeTiming(manual)::isDone);

    restartAll(tuned);

    assertThat(timing(tuned)).isEqualTo(manual);
  }

  @Test
  void aNewMemberWithoutTheFlagsKeepsTheClustersTimeouts() {
    TunedCluster tuned = new TunedCluster(4, MEDIUM);

    tuned.replace(tuned.followers().getFirst(), "d");

    assertThat(tuned.electionMillis()).isEqualTo(2000);
  }

  @Test
  void theFlagsApplyOnlyOnceTuningIsOff() {
    TunedCluster tuned = new TunedCluster(5, "--tempo=auto");

    restartAll(tuned, SLOW);
    assertThat(tuned.electionMillis()).isLessThan(7500);

    restartAll(tuned, "--tempo=observe");
    assertThat(tuned.electionMillis()).isEqualTo(7500);
  }

  @Test
  void aPolicyOverridesTheFlags() {
    TunedCluster tuned = new TunedCluster(6);
    var set = tuned.leading().tuner().setPolicy(TimingPolicy.getDefaultInstance());
    tuned.cluster.await("the policy", set::isDone);

    restart(tuned, tuned.followers().getFirst(), SLOW);

    assertThat(tuned.electionMillis()).isEqualTo(1000);
  }

  private static void restart(TunedCluster tuned, SimulatedHost host, String... flags) {
    host.restartWith(List.of(flags));
    tuned.seconds(15);
  }

  private static void restartAll(TunedCluster tuned, String... flags) {
    tuned.cluster.hosts().forEach(host -> host.restartWith(List.of(flags)));
    tuned.seconds(20);
  }

  private static Timing timing(TunedCluster tuned) {
    return tuned.leading().state().appliedMetadata().timing().current();
  }
}
