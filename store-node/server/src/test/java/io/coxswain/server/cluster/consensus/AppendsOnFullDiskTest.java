package io.coxswain.server.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.Entry;
import io.coxswain.raft.Message;
import io.coxswain.raft.Payload;
import io.coxswain.raft.RoleKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class AppendsOnFullDiskTest {
  private static final Message APPEND =
      new Message.Append(2, 1, 1, 0, 0, List.of(new Entry(1, 1, new Payload.Empty())), 1, false);

  private final LoopUnderTest member = new LoopUnderTest(1L, 2L, 3L);

  @Test
  void aFollowerWithoutSpaceIgnoresEntriesButStillHearsItsLeader() {
    member.hearLeader(2, 1);
    member.diskFull = true;
    member.sent.clear();
    for (int i = 0; i < 10; i++) {
      member.hear(APPEND);
      member.settle();
      member.advance(LoopUnderTest.SECOND / 2);
    }
    assertThat(member.sent).isEmpty();
    assertThat(member.committed()).isEmpty();
    assertThat(member.loop.view().role()).isEqualTo(RoleKind.FOLLOWER);

    member.diskFull = false;
    member.hear(APPEND);
    member.settle();
    assertThat(member.committed()).hasSize(1);
  }
}
