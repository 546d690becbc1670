package io.coxswain.server.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import org.junit.jupiter.api.Test;

class ElectionWarmUpTest {
  @Test
  void goesThroughThreeElectionsAndAWrite() {
    RaftStatus last = ElectionWarmUp.run();

    assertThat(last.role()).isEqualTo(RoleKind.LEADER);
    assertThat(last.term()).isEqualTo(4);
    assertThat(last.commit()).isEqualTo(5);
  }
}
