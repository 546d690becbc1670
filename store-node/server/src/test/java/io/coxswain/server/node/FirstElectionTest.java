package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.RoleKind;
import io.coxswain.server.cluster.consensus.ConsensusView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstElectionTest {
  private int campaigns;
  private final FirstElection election = new FirstElection(5, () -> campaigns++, 0);

  private boolean check(long term, Map<Long, Boolean> connected, long millis) {
    return election.campaignIfDue(
        new ConsensusView(RoleKind.FOLLOWER, term, 0, 3, 0, 0, 1_000_000_000, false),
        connected,
        millis * 1_000_000);
  }

  @Test
  void theLowestIdCampaignsOnceItIsConnectedAndRepeatsUntilTheElectionTimeout() {
    assertThat(check(1, Map.of(6L, true, -1L, false), 0)).isTrue();
    assertThat(campaigns).isZero();
    for (long millis : List.of(10L, 20L, 110L)) {
      assertThat(check(1, Map.of(6L, true, -1L, true), millis)).isTrue();
    }
    assertThat(check(1, Map.of(6L, true, -1L, true), 1001)).isFalse();
    assertThat(campaigns).isEqualTo(2);
  }

  @Test
  void otherMembersAndThoseThatJoinOrRestartWait() {
    assertThat(check(1, Map.of(4L, true, 6L, true), 0)).isFalse();
    assertThat(check(0, Map.of(6L, true), 0)).isFalse();
    assertThat(check(2, Map.of(6L, true), 0)).isFalse();
    assertThat(campaigns).isZero();
  }
}
