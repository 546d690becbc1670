package io.coxswain.tempo;

import static io.coxswain.tempo.Stall.Kind.LEADER_PAUSE;
import static io.coxswain.tempo.Stall.Kind.QUORUM_GAP;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TempoPlannerTest {
  private final Cluster cluster = new Cluster();

  @Test
  void aLongerDistanceIsFollowedInOneStepIfItLasts() {
    cluster.roundTrip = 250;
    cluster.seconds(8);
    cluster.roundTrip = 5;
    cluster.seconds(2);
    cluster.roundTrip = 250;
    cluster.seconds(8);
    assertThat(cluster.changes).isEmpty();
    cluster.seconds(4);
    assertThat(cluster.changes).containsExactly("250/2500");
  }

  @Test
  void recurringGapsRaiseTheTimeoutAtOnce() {
    cluster.stalls(2, 4, QUORUM_GAP, 1500);
    assertThat(cluster.changes).isEmpty();

    cluster.stalls(1, 2, QUORUM_GAP, 1500);
    assertThat(cluster.changes).containsExactly("100/2500");
  }

  @Test
  void aNewClusterDoesNotWaitToShortenATimeoutThatProlongsItsStalls() {
    cluster.disturbed = true;
    cluster.stalls(3, 4, LEADER_PAUSE, 900);

    assertThat(cluster.changes).containsExactly("50/300");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void theTimeoutDoesNotFollowPausesThatKeepGrowing(int calmMinutes) {
    cluster.minutes(calmMinutes);
    cluster.stalls(3, 2, LEADER_PAUSE, 200);
    for (int millis = 200; millis < 2000; millis += 60) {
      cluster.stalls(1, 2, LEADER_PAUSE, millis);
      assertThat(cluster.current.electionMillis()).as("at %d ms", millis).isLessThanOrEqualTo(650);
    }
    assertThat(cluster.current).hasToString("50/300 ms");
  }

  @Test
  void aNewClusterReturnsToTheDefaultsSoonAfterADelayEnds() {
    cluster.roundTrip = 160;
    cluster.seconds(20);
    cluster.roundTrip = 0.5;
    cluster.seconds(30);
    assertThat(cluster.changes).containsExactly("160/1600", "100/1000");
    cluster.seconds(248);
    assertThat(cluster.changes).hasSize(2);
    cluster.seconds(2);
    assertThat(cluster.changes).endsWith("50/300");
  }

  @Test
  void theReasonForACautiousDecreaseNamesOnlyTheTimeoutThatItSets() {
    cluster.roundTrip = 160;
    cluster.seconds(20);
    cluster.roundTrip = 0.5;
    cluster.seconds(28);

    assertThat(cluster.look().change().map(Target::reason))
        .hasValue(
            "election timeout 1000 ms: a cautious value, chosen with under 5 minutes of"
                + " measurements");
  }

  @Test
  void timeoutsThatCostAlmostTheSameDoNotAlternateWithEachStall() {
    cluster.minutes(10);
    starve(4);
    cluster.changes.clear();
    starve(20);
    assertThat(cluster.changes).isEmpty();
  }

  private void starve(int rounds) {
    for (int i = 0; i < rounds; i++) {
      cluster.stall(Stall.Kind.LEADER_CHANGE, 1000);
      cluster.stalls(3, 2, QUORUM_GAP, 4000);
      cluster.stalls(i % 2 == 0 ? 1 : 0, 2, LEADER_PAUSE, 4000);
      cluster.stalls(2, 2, LEADER_PAUSE, i % 4 < 2 ? 1500 : 3000);
    }
  }

  @Test
  void aThrottledLeaderIsReplacedThoughItsFsyncsLookSlow() {
    cluster.sync = 900;
    cluster.stalls(10, 2, LEADER_PAUSE, 900);
    assertThat(cluster.changes).containsExactly("50/300");
  }

  @Test
  void aCalmClusterSettlesWhenItSaidItWould() {
    cluster.seconds(58);
    assertThat(cluster.look().settlesInMillis()).hasValue(Duration.ofMinutes(4).toMillis());

    cluster.seconds(238);
    assertThat(cluster.changes).isEmpty();

    cluster.seconds(2);
    assertThat(cluster.changes).containsExactly("50/300");
    assertThat(cluster.look().settlesInMillis()).isEmpty();
  }

  @Test
  void aDisturbanceOrAMissingVoterDelaysADecreaseAndDoesNotRestartItsWait() {
    cluster.down = "c";
    cluster.minutes(90);
    cluster.down = "";
    cluster.seconds(20);
    cluster.disturbed = true;
    cluster.minutes(5);
    cluster.disturbed = false;
    cluster.seconds(8);
    assertThat(cluster.changes).isEmpty();

    cluster.seconds(2);
    assertThat(cluster.changes).containsExactly("50/300");
  }

  @Test
  void eachTimeThatACauseReturnsItsEndIsTrustedLater() {
    cluster.minutes(10);
    List<Integer> waits = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      waits.add(secondsToUndoADelay());
    }
    cluster.minutes(125);
    waits.add(secondsToUndoADelay());

    assertThat(waits).containsExactly(30, 60, 120, 240, 30);
  }

  @Test
  void whatAStartingMemberCausedIsUndoneSoonHoweverOftenItHappens() {
    cluster.minutes(10);
    for (int i = 0; i < 5; i++) {
      cluster.disturbed = true;
      cluster.stalls(10, 4, QUORUM_GAP, 900);
      assertThat(cluster.current.electionMillis()).isGreaterThan(900);

      cluster.disturbed = false;
      cluster.forgetStalls();
      cluster.seconds(30);
      assertThat(cluster.current).hasToString("50/300 ms");
    }
  }

  private int secondsToUndoADelay() {
    cluster.roundTrip = 80;
    cluster.minutes(1);
    assertThat(cluster.current).hasToString("80/800 ms");
    cluster.roundTrip = 0.5;
    int seconds = 0;
    for (; cluster.current.electionMillis() > 300 && seconds < 3600; seconds += 2) {
      cluster.look();
    }
    return seconds;
  }

  @Test
  void aRoundTripThatWandersAroundARungMovesTheTimingOnce() {
    for (int i = 0; i < 12; i++) {
      cluster.roundTrip = i % 2 == 0 ? 95 : 105;
      cluster.minutes(20 * i);
    }
    assertThat(cluster.changes).containsExactly("130/1300");
  }

  @Test
  void whatWasRaisedForAFarVoterIsTakenBackOnceItIsNotNeeded() {
    cluster.odd = "c";
    cluster.minutes(6);
    cluster.down = "b";
    cluster.minutes(1);
    cluster.down = "";
    cluster.minutes(2);
    assertThat(cluster.changes).containsExactly("50/300", "5000/50000", "50/300");
  }

  static LongStream seeds() {
    Long one = Long.getLong("coxswain.seed");
    return one == null
        ? new Random(20260102).longs(Long.getLong("coxswain.seeds", 40))
        : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void staysWithinItsBoundsThroughAnyHistoryAndComesToRest(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 200; step++) {
      draw(random);
      cluster.look();
      assertThat(cluster.bounds.allows(cluster.current)).isTrue();
    }
    for (int step = 0; step < 100; step++) {
      draw(random);
      cluster.forgetStalls();
      TempoPlan plan = cluster.look();
      cluster.roundTrip *= 1 + random.nextDouble();
      assertThat(cluster.look().target().timing().electionMillis())
          .as("further away")
          .isGreaterThanOrEqualTo(plan.target().timing().electionMillis());
    }
    cluster.minutes(70);
    cluster.changes.clear();
    cluster.minutes(10);
    assertThat(cluster.changes).isEmpty();
    assertThat(cluster.current.electionMillis())
        .isGreaterThanOrEqualTo(cluster.look().target().timing().electionMillis());
  }

  /// From a quiet rack to a satellite link on a stuttering host.
  private void draw(Random random) {
    cluster.voters = "abcde".substring(random.nextInt(5));
    cluster.roundTrip = Math.exp(random.nextDouble(9)) / 10;
    cluster.sync = Math.exp(random.nextDouble(6));
    cluster.leases = random.nextBoolean();
    cluster.disturbed = random.nextInt(5) == 0;
    Stall.Kind[] kinds = Stall.Kind.values();
    cluster.stall(
        kinds[random.nextInt(kinds.length)], Math.round(Math.exp(random.nextDouble(5, 11))));
    long heartbeat = random.nextLong(20, 2000);
    Profile profile = random.nextBoolean() ? Profile.FAST : Profile.STANDARD;
    cluster.bounds =
        random.nextBoolean()
            ? TempoBounds.of(0, 0, profile)
            : TempoBounds.of(heartbeat, random.nextLong(5 * heartbeat, 50_001), profile);
  }
}
