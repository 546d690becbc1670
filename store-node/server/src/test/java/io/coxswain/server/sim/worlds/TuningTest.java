package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Campaign.Trigger;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whole members that tune their own timing.
public class TuningTest {
  /// [TuningIT] runs more.
  static final int SEEDS = 2;

  /// The door through which mutants are hunted in these worlds.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      TuningTest test = new TuningTest();
      test.aLeaderThatPausesGivesWayAndIsNotElectedAgain(seed);
      test.aFarVoterIsLeftOutUntilItIsNeeded(seed);
      test.aStepOfTheRoundTripIsFollowedWithinAMinute(seed);
      test.aLeaderWhoseDiskStallsGivesWayWithinTwoSeconds(seed);
      test.aStalledLeaderStaysWhileNoQuorumOfDisksCouldElect(seed);
      test.membersThatAreAlikeKeepTheirLeader(seed);
      test.stallsAreRememberedThroughRestartsAndADeathIsNone(seed);
      test.aLeaderThatKeepsStallingIsReplacedWithinTheShortestTimeout(seed);
      test.aDelayOfAllMessagesChangesNoLeader(seed);
      test.aPolicyOutlivesEveryProcessThatHasHeardIt(seed);
    }
  }

  private static TunedCluster settled(long seed) {
    return new TunedCluster(
        seed, "--tempo=auto", "--heartbeat-interval=50", "--election-timeout=300");
  }

  static LongStream seeds() {
    return Seeds.asked(SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFarVoterIsLeftOutUntilItIsNeeded(long seed) {
    TunedCluster tuned = settled(seed);
    SimulatedHost far = tuned.followers().getFirst();
    List<SimulatedHost> good =
        new ArrayList<>(List.of(tuned.leader(), tuned.followers().getLast()));
    tuned.moveAway(far, 5000);
    tuned.seconds(90);
    assertThat(tuned.write(tuned.leader())).isTrue();
    assertThat(tuned.electionMillis()).isEqualTo(300);
    assertThat(tuned.assessment().getFindings(0).getAction())
        .startsWith(far.name() + " is excluded from timeout tuning");

    SimulatedHost lost = good.remove(Math.floorMod(seed, 2));
    if (seed % 4 < 2) {
      tuned.cutOff(lost);
    }
    lost.kill();
    long deadline = tuned.cluster.world().nowNanos() + Duration.ofMinutes(2).toNanos();
    boolean written = false;
    while (!written) {
      written = tuned.write(good.getFirst()) && tuned.electionMillis() == 50_000;
      assertThat(tuned.cluster.world().nowNanos()).as(tuned.cluster::events).isLessThan(deadline);
    }

    tuned.cluster.network().heal();
    tuned.moveAway(far, 5000);
    lost.start();
    tuned.seconds(180);
    assertThat(tuned.electionMillis()).as("%s", tuned.assessment()).isEqualTo(300);
    assertThat(tuned.leader()).isNotEqualTo(far);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aStepOfTheRoundTripIsFollowedWithinAMinute(long seed) {
    TunedCluster tuned = new TunedCluster(seed, "--tempo=auto");
    long term = tuned.term();
    tuned.cluster.hosts().forEach(host -> tuned.moveAway(host, 230));
    tuned.seconds(60);
    assertThat(tuned.electionMillis()).isEqualTo(2500);
    assertThat(tuned.term()).isEqualTo(term);
    assertThat(tuned.harmful()).isEmpty();
  }

  /// Without the maximum, this round trip raises the timeout to 2500 ms.
  @Test
  void theElectionTimeoutStopsAtThePolicysMaximum() {
    TunedCluster tuned = new TunedCluster(1);
    TimingPolicy policy =
        TimingPolicy.newBuilder().setAutomatic(true).setMaxElectionMillis(1500).build();
    var _ = tuned.leading().tuner().setPolicy(policy);
    tuned.cluster.hosts().forEach(host -> tuned.moveAway(host, 230));
    tuned.seconds(60);
    assertThat(tuned.electionMillis()).isEqualTo(1500);
  }

  @Test
  void theReasonNamesOnlyTheGapThatDecides() {
    TunedCluster tuned = new TunedCluster(1, "--tempo=auto");
    tuned.cluster.hosts().forEach(host -> tuned.moveAway(host, 70));
    for (int i = 0; i < 4; i++) {
      tuned.seconds(15);
      tuned.followers().forEach(host -> TunedCluster.pause(host, 950));
    }
    tuned.seconds(5);

    assertThat(tuned.assessment().getTarget().getReason())
        .contains("a quorum that was silent")
        .doesNotContain("round trip");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aLeaderThatPausesGivesWayAndIsNotElectedAgain(long seed) {
    TunedCluster tuned = new TunedCluster(seed);
    SimulatedHost sick = tuned.leader();
    for (int i = 0; i < 8; i++) {
      TunedCluster.pause(sick, 700);
      tuned.seconds(3);
    }
    assertThat(tuned.trigger()).isEqualTo(Trigger.HAND_OVER);
    assertThat(tuned.assessment().getFindings(0).getCulprit()).isEqualTo(sick.name());
    tuned.cutOff(tuned.leader());
    tuned.seconds(5);
    assertThat(tuned.leader()).isNotEqualTo(sick);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aLeaderWhoseDiskStallsGivesWayWithinTwoSeconds(long seed) {
    TunedCluster tuned = settled(seed);
    SimulatedHost sick = tuned.leader();
    AtomicReference<SimulatedHost> soon = new AtomicReference<>(sick);
    tuned.cluster.world().after(2000 * TunedCluster.MILLI, () -> soon.set(tuned.leader()));
    TunedCluster.slowSyncs(sick, 5000);
    assertThat(tuned.write(tuned.followers().getFirst())).isTrue();
    assertThat(soon.get()).isNotEqualTo(sick);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aStalledLeaderStaysWhileNoQuorumOfDisksCouldElect(long seed) {
    TunedCluster tuned = settled(seed);
    long term = tuned.term();
    TunedCluster.stallLog(tuned.leader(), 5000);
    TunedCluster.stallLog(tuned.followers().getFirst(), 6000);

    assertThat(tuned.write(tuned.followers().getLast())).isTrue();
    assertThat(tuned.term()).isEqualTo(term);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void membersThatAreAlikeKeepTheirLeader(long seed) {
    TunedCluster tuned = new TunedCluster(seed, "--tempo=auto");
    long term = tuned.term();
    for (int i = 0; i < 90; i++) {
      TunedCluster.pause(tuned.cluster.hosts().get(i % 3), 150L + 2L * i);
      tuned.seconds(3);
    }
    assertThat(tuned.term()).isEqualTo(term);
    assertThat(tuned.harmful()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void stallsAreRememberedThroughRestartsAndADeathIsNone(long seed) {
    TunedCluster tuned = settled(seed);
    tuned.cutOff(tuned.leader());
    tuned.seconds(3);
    tuned.cluster.network().heal();
    tuned.seconds(5);
    assertThat(tuned.trigger()).isEqualTo(Trigger.SILENT);
    for (int i = 0; i < 4; i++) {
      tuned.followers().forEach(host -> TunedCluster.pause(host, 500));
      tuned.seconds(6);
    }
    long raised = tuned.electionMillis();
    assertThat(raised).as("%s", tuned.assessment()).isGreaterThan(500);
    tuned.seconds(20);

    for (SimulatedHost host : tuned.cluster.hosts()) {
      host.kill();
      tuned.seconds(3);
      host.start();
      tuned.seconds(10);
    }

    assertThat(tuned.electionMillis()).isEqualTo(raised);
    assertThat(tuned.assessment().getTarget().getBinding()).isEqualTo("ContactGap");
    assertThat(tuned.assessment().getMemory().getStallsList())
        .filteredOn(stall -> stall.getKind() == WriteStall.Kind.LEADER_CUT_OFF)
        .singleElement()
        .satisfies(stall -> assertThat(stall.getMillis()).isBetween(2900L, 5000L));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @ValueSource(longs = 1798556036) // The leader that shortens the timeout hands over at once.
  void aLeaderThatKeepsStallingIsReplacedWithinTheShortestTimeout(long seed) {
    TunedCluster tuned = new TunedCluster(seed, "--tempo=auto");
    for (int i = 0; i < 4; i++) {
      TunedCluster.pause(tuned.leader(), 900);
      tuned.seconds(5);
    }
    assertThat(tuned.electionMillis()).as("%s", tuned.assessment()).isEqualTo(300);
    assertThat(tuned.assessment().getChange().getBinding()).isEqualTo("LeaderStall");

    SimulatedHost healthy = tuned.followers().getFirst();
    long began = tuned.cluster.world().nowNanos();
    TunedCluster.pause(tuned.leader(), 3000);

    assertThat(tuned.write(healthy)).isTrue();
    assertThat((tuned.cluster.world().nowNanos() - began) / TunedCluster.MILLI).isLessThan(750);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aDelayOfAllMessagesChangesNoLeader(long seed) {
    TunedCluster tuned = settled(seed);
    long term = tuned.term();

    tuned.cluster.hosts().forEach(host -> tuned.moveAway(host, 900));
    tuned.seconds(1);
    tuned.cluster.network().heal();
    tuned.seconds(5);

    assertThat(tuned.term()).isEqualTo(term);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFreezeOfTheMachineThatAllMembersShareChangesNoLeader(long seed) {
    TunedCluster tuned = settled(seed);
    long term = tuned.term();

    for (int i = 0; i < 2; i++) {
      tuned.cluster.hosts().forEach(host -> TunedCluster.pause(host, 700));
      tuned.seconds(5);
    }

    assertThat(tuned.term()).isEqualTo(term);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPolicyOutlivesEveryProcessThatHasHeardIt(long seed) {
    TunedCluster tuned = new TunedCluster(seed);
    var _ =
        tuned
            .leading()
            .tuner()
            .setPolicy(TimingPolicy.newBuilder().setAutomatic(true).setFast(true).build());
    for (SimulatedHost host : tuned.cluster.hosts()) {
      tuned.seconds(10);
      host.kill();
      host.start();
    }
    tuned.cluster.hosts().forEach(host -> tuned.moveAway(host, 230));
    tuned.seconds(60);
    assertThat(tuned.electionMillis()).isEqualTo(1300);
  }

  @Test
  void profileFastReplacesASilentLeaderWithin220MillisAndKeepsAHealthyOne() {
    TunedCluster tuned = new TunedCluster(7, "--tempo=auto", "--tempo-profile=fast");
    long term = tuned.term();
    tuned.seconds(300);
    assertThat(tuned.electionMillis()).isEqualTo(160);
    assertThat(tuned.term()).isEqualTo(term);

    SimulatedHost follower = tuned.followers().getFirst();
    TunedCluster.pause(tuned.leader(), 5000);
    var write = TunedCluster.put(follower.core().orElseThrow());
    tuned.cluster.run(Duration.ofMillis(220));

    assertThat(write).isCompleted();
  }

  @Test
  void profileFastWaitsForAQuorumThatKeepsPausingBriefly() {
    TunedCluster tuned =
        new TunedCluster(
            7,
            "--tempo=auto",
            "--tempo-profile=fast",
            "--heartbeat-interval=20",
            "--election-timeout=160");

    for (int i = 0; i < 10; i++) {
      tuned.followers().forEach(follower -> TunedCluster.pause(follower, 130));
      tuned.seconds(5);
    }

    assertThat(tuned.electionMillis()).isBetween(200L, 300L);
  }

  @Test
  void aMemberThatKeepsLosingItsLeaderIsNamed() {
    TunedCluster tuned = settled(7);
    SimulatedHost flapping = tuned.followers().getFirst();
    flap(tuned, flapping, 10);
    assertThat(tuned.harmful()).containsExactly("FlappingMember");
    assertThat(tuned.assessment().getUnfitIdsList())
        .containsExactly(flapping.core().orElseThrow().memberId());
    tuned.seconds(90);
    assertThat(tuned.harmful()).isEmpty();
  }

  @Test
  void replacingAFlappingMemberEndsTheFinding() {
    TunedCluster tuned = settled(7);
    SimulatedHost flapping = tuned.followers().getFirst();
    flap(tuned, flapping, 10);
    assertThat(tuned.harmful()).containsExactly("FlappingMember");

    tuned.replace(flapping, "d");
    flap(tuned, flapping, 5);

    assertThat(tuned.harmful()).isEmpty();
    assertThat(tuned.assessment().getUnfitIdsList()).isEmpty();
    assertThat(tuned.cluster.voters()).hasSize(3).doesNotContain(flapping).allMatch(tuned::write);
  }

  private static void flap(TunedCluster tuned, SimulatedHost host, int times) {
    for (int i = 0; i < times; i++) {
      tuned.cutOff(host);
      tuned.seconds(1);
      tuned.cluster.network().heal();
      tuned.seconds(4);
    }
  }
}
