package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Input;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.lane.LaneStuck;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.state.RaftProgress;

/// Reports the progress of applying and of snapshots to the consensus lane.
public record StateReports(Mailbox<ConsensusEvent> consensus) implements RaftProgress {
  @Override
  public void applied(long index) {
    feed(new Input.Applied(index));
  }

  @Override
  public void termApplied(long term) {
    consensus.offerUrgent(new ConsensusEvent.TermApplied(term));
  }

  @Override
  public void snapshotInstalled(SnapshotMeta meta) {
    LaneStuck.requireAccepted(feed(new Input.SnapshotInstalled(meta)), "consensus");
  }

  @Override
  public void snapshotSent(long member, boolean complete) {
    feed(new Input.SnapshotSent(member, complete));
  }

  private boolean feed(Input input) {
    return consensus.offerUrgent(new ConsensusEvent.Feed(input));
  }
}
