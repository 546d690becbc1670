package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.MemberId;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallLogTest {

  private static final long MILLI = 1_000_000;
  private static final long SELF = 1;
  private static final long OTHER = 2;

  private long pauseMillis;
  private final StallLog log = new StallLog((_, _) -> pauseMillis * MILLI);

  @Test
  void aGapIsAPauseIfTheLeaderWasNotRunningForMostOfIt() {
    log.onQuorumResponse(1000 * MILLI, 100 * MILLI);
    log.onQuorumResponse(2000 * MILLI, 400 * MILLI);
    pauseMillis = 390;
    log.onQuorumResponse(4000 * MILLI, 400 * MILLI);

    assertThat(stalls(5000)).containsExactly("LEADER_PAUSE 400", "QUORUM_GAP 400");
    assertThat(stalls(40_000)).isEmpty();
  }

  @Test
  void shortStallsCountOnlyWithFrequentHeartbeats() {
    log.setExpectedGap(50 * MILLI);
    log.onQuorumResponse(1000 * MILLI, 140 * MILLI);
    log.setExpectedGap(20 * MILLI);
    log.onQuorumResponse(2000 * MILLI, 70 * MILLI);
    log.onQuorumResponse(3000 * MILLI, 90 * MILLI);

    assertThat(stalls(4000)).containsExactly("QUORUM_GAP 90");
  }

  @Test
  void aPauseThatDeposesTheLeaderIsOneStall() {
    pauseMillis = 900;
    log.onQuorumResponse(1900 * MILLI, 900 * MILLI);
    log.onFollowerResponse(1900 * MILLI, 900 * MILLI);
    role(RoleKind.FOLLOWER, 3, OTHER, 1905);

    assertThat(stalls(2000)).containsExactly("LEADER_PAUSE 905");
  }

  @Test
  void aRunningLeaderIsCutOffUntilItLearnsOfTheNext() {
    log.onFollowerResponse(1000 * MILLI, 0);
    role(RoleKind.FOLLOWER, 2, MemberId.NONE, 3000);
    role(RoleKind.FOLLOWER, 3, OTHER, 6000);

    assertThat(stalls(6000)).containsExactly("LEADER_CUT_OFF 5000");
  }

  @Test
  void aLeaderThatIsElectedAgainHadAQuorumGapAndMeasuresTheElection() {
    role(RoleKind.LEADER, 2, SELF, 0);
    log.onFollowerResponse(1000 * MILLI, 0);
    role(RoleKind.FOLLOWER, 2, MemberId.NONE, 3000);
    role(RoleKind.PRE_CANDIDATE, 2, MemberId.NONE, 3300);
    role(RoleKind.LEADER, 3, SELF, 3320);
    log.onTermApplied(3, 3330 * MILLI);

    assertThat(stalls(4000)).containsExactly("LEADER_CHANGE 30", "QUORUM_GAP 2320");
  }

  @Test
  void neitherTheFirstElectionNorAQuickTransferIsAStall() {
    role(RoleKind.PRE_CANDIDATE, 1, MemberId.NONE, 0);
    role(RoleKind.LEADER, 2, SELF, 9000);
    log.onTermApplied(2, 9010 * MILLI);
    log.onFollowerResponse(10_000 * MILLI, 0);
    role(RoleKind.FOLLOWER, 3, OTHER, 10_020);

    assertThat(stalls(11_000)).isEmpty();
  }

  private void role(RoleKind role, long term, long leader, long atMillis) {
    log.onRoleChange(new Ready.RoleChange(role, term, leader), atMillis * MILLI);
  }

  private List<String> stalls(long atMillis) {
    return log.stalls(atMillis * MILLI).stream()
        .map(stall -> stall.getKind() + " " + stall.getMillis())
        .toList();
  }
}
