package io.coxswain.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.LinkTelemetry.Path;
import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.api.telemetry.WriteStall.Kind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallHistoryTest {

  private final Patient patient = new Patient();

  @BeforeEach
  void aCalmMinute() {
    patient.tune();
    patient.after(60);
  }

  @Test
  void aStallThatIsReportedInManyRoundsCountsOnceAndOutlivesItsReport() {
    patient.stalls(Kind.LEADER_PAUSE, 400);
    patient.after(10);
    patient.heal();
    patient.after(10);

    assertThat(stalls()).hasSize(5);
    assertThat(stalls().getFirst().getAgeMillis()).isEqualTo(18_000);
  }

  @Test
  void runningLeadersThatLoseContactBrieflyRaiseTheTimeout() {
    patient.stalls(Kind.LEADER_CUT_OFF, 350);
    patient.after(4);

    assertThat(patient.timing.electionMillis()).isEqualTo(650);
    assertThat(patient.assessment.getChange().getBinding()).isEqualTo("FalseElection");
  }

  @Test
  void stallsWhileAMemberStartsCountOnlyUntilItHasSettled() {
    patient.member(3).setSettling(true);
    patient.stalls(Kind.QUORUM_GAP, 900);
    patient.after(4);
    assertThat(patient.timing.electionMillis()).isEqualTo(1600);

    patient.heal();
    patient.after(2);
    assertThat(stalls()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"100000, 0", "200000, 4"})
  void stallsThatGoOnAfterAMembersFirstMinuteBelongToItsStart(long uptimeMillis, int kept) {
    patient.member(3).setUptimeMillis(50_000);
    patient.stalls(Kind.LEADER_PAUSE, 200);
    patient.after(2);
    for (int id = 5; id < 9; id++) {
      patient.heal();
      patient.member(3).setUptimeMillis(uptimeMillis);
      patient.after(10);
      patient.member(1).addStallsBuilder().setKind(Kind.LEADER_PAUSE).setId(id).setMillis(200);
      patient.after(2);
    }
    patient.member(1).clearStalls();
    patient.after(18);

    assertThat(stalls()).hasSize(kept);
  }

  @Test
  void gapsThatALongerRoundTripCausedAreDroppedOnceTheTimeoutsFollowIt() {
    patient.stalls(Kind.QUORUM_GAP, 180);
    patient.after(10);
    assertThat(stalls()).isNotEmpty();

    patient.heal();
    patient.link(1, 2).setRoundTripMillis(160).setPath(Path.DIRECT);
    patient.link(1, 3).setRoundTripMillis(160).setPath(Path.DIRECT);
    patient.after(20);

    assertThat(patient.timing.electionMillis()).isEqualTo(1600);
    assertThat(stalls()).isEmpty();
  }

  @Test
  void thoseGapsStayDroppedIfTheRoundTripShrinksWhileTheyAreStillReported() {
    patient.stalls(Kind.QUORUM_GAP, 206);
    patient.link(1, 2).setRoundTripMillis(160).setPath(Path.DIRECT);
    patient.link(1, 3).setRoundTripMillis(160).setPath(Path.DIRECT);
    patient.after(20);
    patient.link(1, 2).setRoundTripMillis(0.5);
    patient.link(1, 3).setRoundTripMillis(0.5);
    patient.after(10);

    assertThat(stalls()).isEmpty();
  }

  @Test
  void theLeaderWaitsForAQuorumTwiceAsLongAsRecentGapsButNotOutages() {
    assertThat(StallHistory.quorumWaitMillis(patient.assessment)).isEqualTo(2000);

    patient.stalls(Kind.LEADER_CUT_OFF, 8000);
    patient.after(2);
    assertThat(StallHistory.quorumWaitMillis(patient.assessment)).isEqualTo(2000);

    patient.heal();
    patient.stalls(Kind.QUORUM_GAP, 1500);
    patient.after(2);
    assertThat(StallHistory.quorumWaitMillis(patient.assessment)).isEqualTo(3000);
  }

  @Test
  void theReasonFollowsWhatKeepsTheTimeoutsInForce() {
    patient.after(300);
    assertThat(patient.assessment.getChange().getBinding()).isEqualTo("Floor");
    long epoch = patient.assessment.getChange().getEpoch();

    patient.stalls(Kind.LEADER_PAUSE, 2000);
    patient.after(2);

    assertThat(patient.assessment.getChange().getBinding()).isEqualTo("LeaderStall");
    assertThat(patient.assessment.getChange().getEpoch()).isEqualTo(epoch);
  }

  private List<WriteStall> stalls() {
    return patient.assessment.getMemory().getStallsList();
  }
}
