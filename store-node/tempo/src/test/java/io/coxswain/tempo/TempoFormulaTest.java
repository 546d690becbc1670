package io.coxswain.tempo;

import static io.coxswain.tempo.Stall.Kind.LEADER_CHANGE;
import static io.coxswain.tempo.Stall.Kind.LEADER_PAUSE;
import static io.coxswain.tempo.Stall.Kind.QUORUM_GAP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TempoFormulaTest {
  private final Cluster cluster = new Cluster();

  @ParameterizedTest
  @CsvSource({
    "0.5, STANDARD, 50/300, FLOOR",
    "20, STANDARD, 50/300, FLOOR",
    "43, STANDARD, 50/500, ROUND_TRIP",
    "80, STANDARD, 80/800, ROUND_TRIP",
    "170, STANDARD, 200/2000, ROUND_TRIP",
    "400, STANDARD, 400/4000, ROUND_TRIP",
    "5000, STANDARD, 5000/50000, ROUND_TRIP",
    "0.5, FAST, 20/160, FLOOR",
    "43, FAST, 50/250, HEARTBEAT",
    "160, FAST, 160/800, ROUND_TRIP",
    "170, FAST, 200/1000, HEARTBEAT"
  })
  void withoutStallsTheDistanceDecides(
      double roundTrip, Profile profile, String timing, Binding binding) {
    cluster.roundTrip = roundTrip;
    cluster.bounds = TempoBounds.of(0, 0, profile);

    assertThat(target().timing()).hasToString(timing + " ms");
    assertThat(target().binding()).isEqualTo(binding);
  }

  /// The table in `docs/timing.md`.
  @ParameterizedTest
  @CsvSource({
    "0.5, LEADER_PAUSE, 160, 300, FLOOR",
    "0.5, LEADER_PAUSE, 300, 650, LATENESS",
    "0.5, LEADER_PAUSE, 900, 300, LEADER_STALL",
    "0.5, LEADER_CUT_OFF, 350, 650, FALSE_ELECTION",
    "0.5, LEADER_CUT_OFF, 3000, 300, LEADER_STALL",
    "0.5, QUORUM_GAP, 900, 1600, CONTACT_GAP",
    "130, LEADER_PAUSE, 900, 1600, LATENESS",
    "130, LEADER_PAUSE, 3000, 650, LEADER_STALL"
  })
  void aStallEveryTenSecondsIsWaitedOutOrEndedByAnElection(
      double roundTrip, Stall.Kind kind, long millis, long election, Binding binding) {
    cluster.roundTrip = roundTrip;
    cluster.stalls(12, 10, kind, millis);

    assertThat(election()).isEqualTo(election);
    assertThat(target().binding()).isEqualTo(binding);
  }

  @Test
  void aLeaderChangeIsChargedWhatItWasMeasuredToCost() {
    cluster.stalls(12, 10, LEADER_PAUSE, 900);
    assertThat(target().reason())
        .isEqualTo(
            "election timeout 300 ms: replaces a leader that stalled 12 times in 3 min, for up to"
                + " 900 ms");

    cluster.stalls(2, 2, LEADER_CHANGE, 800);
    assertThat(election()).as("two slow elections may be accidents").isEqualTo(300);

    cluster.stall(LEADER_CHANGE, 800);
    assertThat(election()).isEqualTo(1600);
    assertThat(target().reason()).contains(": waits for a leader that ");
  }

  @Test
  void profileFastChangesTheLeaderForASmallerGain() {
    cluster.stalls(12, 10, LEADER_PAUSE, 400);
    assertThat(election()).isGreaterThan(400);

    cluster.bounds = TempoBounds.of(0, 0, Profile.FAST);
    assertThat(election()).isEqualTo(160);
  }

  @ParameterizedTest
  @EnumSource(names = {"QUORUM_GAP", "LEADER_PAUSE", "LEADER_CUT_OFF"})
  void profileFastNeverWaitsLongerThanStandardForTheSameStalls(Stall.Kind kind) {
    for (long millis = 150; millis < 5000; millis += millis / 10) {
      for (int secondsApart : new int[] {2, 10, 60}) {
        cluster.forgetStalls();
        cluster.stalls(6, secondsApart, kind, millis);
        cluster.bounds = TempoBounds.of(0, 0, Profile.STANDARD);
        long standard = election();

        cluster.bounds = TempoBounds.of(0, 0, Profile.FAST);

        assertThat(election())
            .as("stalls of %d ms, %d s apart", millis, secondsApart)
            .isLessThanOrEqualTo(standard);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"40, 160", "45, 200", "60, 250", "75, 300", "900, 300"})
  void profileFastGoesBelowTheStandardMinimumOnlyOnFastDisks(double syncMillis, long election) {
    cluster.bounds = TempoBounds.of(0, 0, Profile.FAST);
    cluster.sync = syncMillis;

    assertThat(election()).isEqualTo(election);
  }

  @Test
  void leadersAreNotReplacedSoOftenThatNoLeaseCouldExpire() {
    cluster.leases = true;
    cluster.stalls(12, 12, LEADER_PAUSE, 900);
    assertThat(election()).isEqualTo(300);

    cluster.stalls(32, 2, LEADER_PAUSE, 900);
    assertThat(election()).isGreaterThan(900);

    cluster.leases = false;
    assertThat(election()).isEqualTo(300);
  }

  @Test
  void oneOrTwoStallsAreAccidents() {
    cluster.stalls(20, 2, QUORUM_GAP, 160);
    cluster.stalls(2, 10, QUORUM_GAP, 600_000);

    assertThat(election()).isEqualTo(300);
  }

  @Test
  void rareStallsCountUntilSeveralOfTheirIntervalsHavePassed() {
    cluster.stalls(4, 600, QUORUM_GAP, 400);
    cluster.minutes(25);
    assertThat(election()).isGreaterThan(400);

    cluster.minutes(10);
    assertThat(election()).isEqualTo(300);
  }

  @Test
  void shortStallsDoNotKeepOldLongOnesInForce() {
    cluster.stalls(10, 2, QUORUM_GAP, 2000);
    cluster.stalls(15, 10, QUORUM_GAP, 160);

    assertThat(election()).isEqualTo(300);
  }

  @Test
  void theReasonNamesThePairTheNumberAndABoundThatBinds() {
    cluster.odd = "c";
    cluster.oddRoundTrip = 160;
    assertThat(target().reason())
        .isEqualTo("election timeout 1600 ms: 10 x the round trip from a to c of 160 ms");
    cluster.bounds = TempoBounds.of(0, 700, Profile.STANDARD);
    assertThat(target().timing()).isEqualTo(new Timing(140, 700, 4 * (160 + 2)));
    assertThat(target().reason())
        .startsWith(
            "election timeout 700 ms is the maximum allowed; the measurements require 1600 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "abc, c, 5000, '', c",
    "abc, a, 5000, '', a",
    "abcde, de, 5000, '', de",
    "abcde, e, 5000, '', e",
    "abcde, cde, 5000, '', ''",
    "abcd, cd, 5000, '', ''",
    "ab, b, 5000, '', ''",
    "abc, c, 5000, b, ''",
    "abcde, de, 5000, b, ''",
    "abc, c, 250, '', ''"
  })
  void votersAreLeftOutThatAreFarAwayAndNotNeeded(
      String voters, String odd, double roundTrip, String down, String leftOut) {
    cluster.voters = voters;
    cluster.odd = odd;
    cluster.oddRoundTrip = roundTrip;
    cluster.down = down;
    assertThat(String.join("", new TreeSet<>(cluster.look().memory().excluded())))
        .isEqualTo(leftOut);
    assertThat(election() == 300).isEqualTo(!leftOut.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"abcde, d, de", "abcde, cd, e", "abce, c, e"})
  void aSpareTieBreakerUsesUpOneOfTheVotersThatTheQuorumCanSpare(
      String voters, String far, String leftOut) {
    cluster.voters = voters;
    cluster.odd = far;
    cluster.spare = Set.of("e");
    assertThat(String.join("", new TreeSet<>(cluster.look().memory().excluded())))
        .isEqualTo(leftOut);
  }

  @Test
  void aVoterAtTheLimitStaysOut() {
    cluster.odd = "c";
    cluster.oddRoundTrip = 310;
    assertThat(election()).isEqualTo(300);
    cluster.oddRoundTrip = 290;
    assertThat(election()).isEqualTo(300);
  }

  private Target target() {
    return cluster.look().target();
  }

  private long election() {
    return target().timing().electionMillis();
  }
}
