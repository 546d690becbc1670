package io.coxswain.raft;

/// This member's effective timeouts as a voter. Its election timeout is the longer of the
/// replicated one and the one in the leader's heartbeats. A local minimum can extend its own
/// election timer further.
///
/// Invariant: a voter never waits less than the replicated timeout. So once all voters have
/// acknowledged a timing epoch, the leader may lengthen its heartbeat interval to that epoch's.
final class TimingState {
  private TimingHistory history;
  private long heardElectionNanos;
  private long heardTerm;
  private long heardEpoch;
  private long localMinimumNanos;
  private long quorumWaitNanos;

  TimingState(TimingHistory history) {
    this.history = history;
  }

  TimingHistory history() {
    return history;
  }

  Timing current() {
    return history.current();
  }

  /// Applies a committed timing change. Ignores it and returns false unless it has the next epoch.
  boolean applyCommitted(Timing timing) {
    TimingHistory next = history.advance(timing);
    boolean changed = !next.equals(history);
    history = next;
    return changed;
  }

  /// Restores the history from an installed snapshot.
  void restore(TimingHistory restored) {
    history = restored;
  }

  /// Records the timing in a heartbeat. A reordered heartbeat with an older epoch is ignored,
  /// because this voter has acknowledged the newer epoch, and the leader may already have
  /// lengthened its heartbeat interval.
  void onHeartbeat(long term, Timing timing) {
    if (term == heardTerm && timing.epoch() < heardEpoch) {
      return;
    }
    heardTerm = term;
    heardElectionNanos = timing.electionNanos();
    heardEpoch = timing.epoch();
  }

  void setLocalMinElectionTimeout(long electionNanos) {
    localMinimumNanos = electionNanos;
  }

  void setQuorumWait(long nanos) {
    quorumWaitNanos = nanos;
  }

  /// The minimum time that this member stays leader without a quorum. It is not sent to followers.
  long quorumWaitNanos() {
    return quorumWaitNanos;
  }

  /// The newest timing epoch that this member has adopted, from its log or from a heartbeat.
  long adoptedEpoch() {
    return Math.max(current().epoch(), heardEpoch);
  }

  /// How long this voter ignores vote requests after hearing from the leader (leader stickiness).
  /// It excludes the local minimum, which must not delay other members' elections.
  long leaderStickinessNanos() {
    return Math.max(current().electionNanos(), heardElectionNanos);
  }

  /// How long this member waits before it campaigns, before jitter.
  long electionNanos() {
    return Math.max(leaderStickinessNanos(), localMinimumNanos);
  }

  long jitterNanos() {
    return current().jitterNanos();
  }
}
