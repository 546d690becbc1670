package io.coxswain.tempo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
  void aNearMissDoublesAtOnceAndThenEveryTenSeconds() {
    cluster.contactDelays = Cluster.twice(2900);
    cluster.seconds(10);
    assertThat(cluster.changes).containsExactly("100/2000");
    cluster.seconds(12);
    assertThat(cluster.changes).containsExactly("100/2000", "100/4000", "100/5000");
  }

  @Test
  void aTimerThatNearlyRanOutIsANearMiss() {
    cluster.jitter = 800;
    cluster.timerShare = 0.85;
    cluster.look();
    assertThat(cluster.changes).containsExactly("100/1300");
  }

  @Test
  void aCalmClusterSettlesWhenItSaidItWould() {
    cluster.seconds(58);
    assertThat(cluster.look().settlesInMillis()).hasValue(Duration.ofMinutes(99).toMillis());
    cluster.minutes(58);
    assertThat(cluster.changes).isEmpty();
    cluster.minutes(40);
    assertThat(cluster.changes).containsExactly("50/800", "50/650", "50/500", "50/400");
    cluster.minutes(1);
    assertThat(cluster.current).hasToString("50/300 ms");
    assertThat(cluster.look().settlesInMillis()).isEmpty();
  }

  @Test
  void aDisturbanceOrAMissingVoterStartsTheCalmOver() {
    cluster.down = "c";
    cluster.minutes(90);
    cluster.down = "";
    cluster.minutes(14);
    cluster.disturbed = true;
    cluster.look();
    cluster.disturbed = false;
    cluster.minutes(14);
    assertThat(cluster.changes).isEmpty();
    cluster.minutes(1);
    assertThat(cluster.changes).containsExactly("50/800");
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
  void falseElectionsRaiseByHalfAndHoldEverLonger() {
    cluster.minutes(120);
    for (int hours : new int[] {1, 2, 4}) {
      cluster.changes.clear();
      cluster.deposed = Optional.of("b");
      cluster.minutes(60 * hours);
      assertThat(cluster.changes).containsExactly("50/500");
      cluster.minutes(30);
      assertThat(cluster.current).hasToString("50/300 ms");
    }
  }

  @Test
  void whatWasRaisedForAFarVoterIsTakenBackOnceItIsNotNeeded() {
    cluster.odd = "c";
    cluster.deposed = Optional.of("c");
    cluster.minutes(1);
    cluster.down = "b";
    cluster.minutes(1);
    cluster.down = "";
    cluster.minutes(2);
    assertThat(cluster.changes).containsExactly("5000/50000", "50/1000");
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
    for (int step = 0; step < 500; step++) {
      draw(random);
      TempoPlan plan = cluster.look();
      assertThat(cluster.bounds.allow(cluster.current)).isTrue();
      cluster.roundTrip *= 1 + random.nextDouble();
      assertThat(cluster.look().target().timing().electionMillis())
          .as("further away")
          .isGreaterThanOrEqualTo(plan.target().timing().electionMillis());
    }
    cluster.minutes(240);
    cluster.changes.clear();
    cluster.minutes(30);
    assertThat(cluster.changes).isEmpty();
    assertThat(cluster.current.electionMillis())
        .isGreaterThanOrEqualTo(cluster.look().target().timing().electionMillis());
  }

  /// From a quiet rack to a satellite link on a stuttering host.
  private void draw(Random random) {
    cluster.voters = "abcde".substring(random.nextInt(5));
    cluster.roundTrip = Math.exp(random.nextDouble(9)) / 10;
    cluster.jitter = cluster.roundTrip * random.nextDouble(3);
    cluster.loss = random.nextInt(3) == 0 ? random.nextDouble() : 0;
    cluster.sync = Math.exp(random.nextDouble(6));
    cluster.pauses = Cluster.twice(Math.exp(random.nextDouble(8)));
    cluster.contactDelays = Cluster.twice(Math.exp(random.nextDouble(8)));
    long heartbeat = random.nextLong(20, 2000);
    Profile profile = random.nextBoolean() ? Profile.FAST : Profile.STANDARD;
    cluster.bounds =
        random.nextBoolean()
            ? TempoBounds.of(0, 0, profile)
            : TempoBounds.of(heartbeat, random.nextLong(5 * heartbeat, 50_001), profile);
  }
}
