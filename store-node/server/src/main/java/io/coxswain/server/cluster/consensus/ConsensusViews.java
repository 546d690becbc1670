package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import java.util.concurrent.atomic.AtomicLong;

/// Publishes the consensus state to other threads as immutable views. Only the consensus lane
/// writes it.
public final class ConsensusViews {
  private final long id;
  private final AtomicLong leaderChanges = new AtomicLong();
  private volatile ConsensusView view;

  /// @param status the Raft status at startup
  public ConsensusViews(RaftStatus status, long nowNanos) {
    this.id = status.id();
    this.view =
        new ConsensusView(
            status.role(),
            status.term(),
            status.leader(),
            status.commit(),
            nowNanos,
            nowNanos,
            status.timing().current().electionNanos(),
            status.conf().isLearner(id));
  }

  /// The latest published Raft state. Thread-safe.
  public ConsensusView view() {
    return view;
  }

  /// Whether this member is the leader. Thread-safe.
  public boolean isLeader() {
    return view.role() == RoleKind.LEADER;
  }

  /// The number of leader changes seen since startup. Thread-safe.
  long leaderChanges() {
    return leaderChanges.get();
  }

  /// Publishes the changes in a Ready.
  ///
  /// @return whether the leader or the term changed
  boolean publish(Ready ready, long nowNanos) {
    ConsensusView before = view;
    ConsensusView after = before;
    if (ready.hardState().isPresent()) {
      after = after.withTermAndCommit(ready.hardState().get());
    }
    if (ready.roleChange().isPresent()) {
      after = after.withRole(ready.roleChange().get(), nowNanos);
    }
    if (ready.timing().isPresent()) {
      after = after.withElectionTimeout(ready.timing().get().current().electionNanos());
    }
    if (ready.conf().isPresent()) {
      after = after.withLearner(ready.conf().get().isLearner(id));
    }
    if (!after.equals(before)) {
      view = after;
    }
    if (after.leader() != 0 && after.leader() != before.leader()) {
      leaderChanges.incrementAndGet();
    }
    return after.leader() != before.leader() || after.term() != before.term();
  }
}
