package io.coxswain.server.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.ConfState;
import io.coxswain.raft.Message;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.cluster.state.ApplierEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The consensus lane has every snapshot discarded that the core does not install.
class DeclinedSnapshotTest {
  private static final long TERM = 5;
  private static final TimingHistory TIMING =
      TimingHistory.of(
          new Timing(
              0, LoopUnderTest.SECOND / 10, LoopUnderTest.SECOND, LoopUnderTest.SECOND / 10));

  private final LoopUnderTest member = new LoopUnderTest(1L, 2L, 3L);
  private final List<Long> discarded = new ArrayList<>();

  private void offer(long index, long term) {
    SnapshotMeta meta = new SnapshotMeta(index, term, ConfState.ofVoters(1L, 2L, 3L), TIMING);
    member.loop.on(
        new ConsensusEvent.OfferSnapshot(
            new Message.InstallSnapshot(2, 1, TERM, meta), () -> discarded.add(index)));
    member.loop.endOfTurn();
    for (ApplierEvent event : member.toApply) {
      if (event instanceof ApplierEvent.Declined(Runnable discard)) {
        discard.run();
      }
    }
    member.toApply.clear();
  }

  @Test
  void onlyTheOfferThatArrivesDuringAnInstallationIsDiscarded() {
    offer(100, TERM);
    offer(200, TERM);
    assertThat(discarded).containsExactly(200L);
  }

  @Test
  void anOfferThatTheCoreIgnoresIsDiscarded() {
    offer(100, TERM + 1);
    assertThat(discarded).containsExactly(100L);
  }
}
