package io.coxswain.server.cluster.consensus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.coxswain.api.error.WireError;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.cluster.timing.Deadlines;
import io.coxswain.tempo.Profile;

/// A snapshot of the consensus state for other threads, published atomically.
///
/// @param leader the leader's ID, or 0 if none is known
/// @param leaderSinceNanos when `leader` last changed, including a change to 0
/// @param electedNanos when this member last learned of a new leader, even if that leader is gone
/// @param electionNanos the replicated election timeout
public record ConsensusView(
    RoleKind role,
    long term,
    long leader,
    long commit,
    long leaderSinceNanos,
    long electedNanos,
    long electionNanos,
    boolean learner) {

  /// Whether this member has not heard from a leader for that many election timeouts, counting the
  /// one after which it gave up the last leader. A timeout below the standard profile's minimum
  /// counts as that minimum, so that a faster failover does not give clients `no leader` sooner.
  public boolean isLeaderlessFor(int timeouts, long nowNanos) {
    return isLeaderlessFor(
        timeouts, MILLISECONDS.toNanos(Profile.STANDARD.electionMillisMin()), nowNanos);
  }

  /// Whether to close the streams that require a leader. As in etcd, that takes one election timeout
  /// to give the leader up and three more. It ends a Go client's watch permanently, so tuning never
  /// makes it happen sooner than on an etcd with defaults.
  public boolean shouldCloseStreams(long nowNanos) {
    return isLeaderlessFor(4, Deadlines.DEFAULT_ELECTION.toNanos(), nowNanos);
  }

  private boolean isLeaderlessFor(int timeouts, long timeoutNanosMin, long nowNanos) {
    long timeout = Math.max(electionNanos, timeoutNanosMin);
    return leader == 0 && nowNanos - leaderSinceNanos + electionNanos >= timeouts * timeout;
  }

  /// Chooses etcd's timeout error for a call that began at `startNanos`. The error blames a leader
  /// failure if the call began shortly before the last election. As in etcd, a cluster that elects
  /// no leader returns a plain timeout (`server/etcdserver/server.go`, `parseProposeCtxErr`).
  WireError timeoutError(long startNanos) {
    long lostNanos = electedNanos - 2 * electionNanos;
    boolean leaderFailed = startNanos - lostNanos > 0 && electedNanos - startNanos > 0;
    return leaderFailed ? WireError.TIMEOUT_DUE_TO_LEADER_FAIL : WireError.TIMEOUT;
  }

  ConsensusView withTermAndCommit(HardState state) {
    return new ConsensusView(
        role,
        state.term(),
        leader,
        state.commit(),
        leaderSinceNanos,
        electedNanos,
        electionNanos,
        learner);
  }

  ConsensusView withRole(Ready.RoleChange change, long nowNanos) {
    return new ConsensusView(
        change.role(),
        change.term(),
        change.leader(),
        commit,
        change.leader() == leader ? leaderSinceNanos : nowNanos,
        change.leader() == leader || change.leader() == 0 ? electedNanos : nowNanos,
        electionNanos,
        learner);
  }

  ConsensusView withElectionTimeout(long nanos) {
    return new ConsensusView(
        role, term, leader, commit, leaderSinceNanos, electedNanos, nanos, learner);
  }

  ConsensusView withLearner(boolean isLearner) {
    return new ConsensusView(
        role, term, leader, commit, leaderSinceNanos, electedNanos, electionNanos, isLearner);
  }
}
