package io.coxswain.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepDownTest {

  private final CountingCluster cluster = new CountingCluster(3);
  private final LoneMember leader = cluster.member(1);

  @Test
  void aSuccessorThatLacksTheLeadersEntriesIsElectedWithoutATimeout() {
    leader.propose("lost").takeSent();

    cluster.step(1, new Input.StepDown(2));

    assertThat(cluster.member(2).role()).isEqualTo(RoleKind.LEADER);
    assertThat(leader.termsOnDisk()).isEqualTo(cluster.member(2).termsOnDisk());
  }

  @Test
  void theFormerLeaderStartsAnElectionOnlyAfterThreeTimeouts() {
    leader.step(new Input.StepDown(2));

    assertThat(leader.pass(3 * LoneMember.TIMING.electionNanos() - 1).role())
        .isEqualTo(RoleKind.FOLLOWER);
    assertThat(leader.pass(1).role()).isEqualTo(RoleKind.PRE_CANDIDATE);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 9", "2, 3"})
  void itNeedsALeaderAndAnotherVoter(long at, long successor) {
    assertThat(cluster.step(at, new Input.StepDown(successor))).as("messages").isZero();
    assertThat(leader.role()).isEqualTo(RoleKind.LEADER);
  }
}
