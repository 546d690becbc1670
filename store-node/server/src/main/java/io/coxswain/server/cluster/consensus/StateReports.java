package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Input;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.lane.LaneStuck;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.state.RaftProgress;

/// Reports the progress of applying and of snapshots to the consensus lane.
public record StateReports(Mailbox<ConsensusEvent> consensus) implements RaftProgress {
  @Override
  public void reportApplied(long index) {
    offerInput(new Input.Applied(index));
  }

  @Override
  public void reportTermApplied(long term) {
    consensus.offerUrgent(new ConsensusEvent.TermApplied(term));
  }

  @Override
  public void reportSnapshotInstalled(SnapshotMeta meta) {
    LaneStuck.requireAccepted(offerInput(new Input.SnapshotInstalled(meta)), "consensus");
  }

  @Override
  public void reportSnapshotSent(long member, boolean complete) {
    offerInput(new Input.SnapshotSent(member, complete));
  }

  private boolean offerInput(Input input) {
    return consensus.offerUrgent(new ConsensusEvent.Feed(input));
  }
}
