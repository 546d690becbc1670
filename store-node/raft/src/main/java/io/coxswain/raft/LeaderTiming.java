package io.coxswain.raft;

/// The heartbeat interval and election timeout that the leader uses while a timing change spreads.
///
/// The values must be safe for every voter, whether it has the old timing epoch or the new one. So
/// the leader uses the shorter of the two heartbeat intervals and the longer of the two election
/// timeouts. A shorter heartbeat interval applies at once, and a longer one only after every
/// reachable voter has acknowledged the new epoch. A voter that reconnects later adopts that epoch
/// from the first heartbeat that it receives.
final class LeaderTiming {
  private final Core core;
  private final Peers peers;
  private long heartbeatNanos;
  private long electionNanos;

  /// The election timeout, including backoff, with which this leader won its election. It is a
  /// lower bound for [#effectiveTimeoutNanos()]. It is reset to 0 once a quorum responds fast
  /// enough for the replicated election timeout.
  private long retryNanos;

  /// The longest recent round-trip time to a quorum.
  private long quorumRttNanos;

  private boolean epochAdopted;

  LeaderTiming(Core core, Peers peers, long retryNanos) {
    this.core = core;
    this.peers = peers;
    this.retryNanos = retryNanos;
    TimingHistory newest = latestTimingInLog();
    heartbeatNanos =
        Math.min(newest.current().heartbeatNanos(), newest.previous().heartbeatNanos());
    electionNanos = Math.max(newest.current().electionNanos(), newest.previous().electionNanos());
  }

  /// The last two timing epochs in the log. Uncommitted entries count, because another member may
  /// already know that they are committed.
  private TimingHistory latestTimingInLog() {
    TimingHistory history = core.timing.history();
    for (long index = core.log.commit() + 1; index <= core.log.lastIndex(); index++) {
      if (core.log.confOrTimingChangeAt(index) instanceof Payload.Retiming retiming) {
        history = history.advance(retiming.timing());
      }
    }
    return history;
  }

  long heartbeatNanos() {
    return heartbeatNanos;
  }

  /// The leader's effective election timeout: how long it stays leader without hearing from a
  /// quorum. It always exceeds the recent round-trip time to a quorum.
  long effectiveTimeoutNanos() {
    return Math.max(Math.max(electionNanos, retryNanos), 2 * quorumRttNanos + heartbeatNanos);
  }

  /// The timing that heartbeats carry.
  Timing advertisedTiming() {
    Timing current = core.timing.current();
    return new Timing(
        current.epoch(),
        heartbeatNanos,
        Math.min(effectiveTimeoutNanos(), Timing.ELECTION_NANOS_MAX),
        current.jitterNanos());
  }

  /// Applies a shorter heartbeat interval or a longer election timeout from a committed timing
  /// change. Both are safe before the voters have acknowledged the change.
  void onTimingChanged() {
    Timing current = core.timing.current();
    heartbeatNanos = Math.min(heartbeatNanos, current.heartbeatNanos());
    electionNanos = Math.max(electionNanos, current.electionNanos());
    epochAdopted = false;
  }

  /// Records that a quorum has acknowledged a heartbeat that was sent `roundTripNanos` ago.
  void recordQuorumRoundTrip(long roundTripNanos) {
    quorumRttNanos = Math.max(roundTripNanos, quorumRttNanos - quorumRttNanos / 8);
    if (2 * roundTripNanos + heartbeatNanos <= electionNanos) {
      retryNanos = 0;
    }
  }

  /// Switches fully to the current epoch once every reachable voter has acknowledged it. The leader
  /// must first have committed an entry in this term, because the log may hold a newer epoch from
  /// an earlier leader.
  void maybeAdoptEpoch(boolean ownTermCommitted) {
    if (epochAdopted || !ownTermCommitted) {
      return;
    }
    Timing current = core.timing.current();
    if (peers.activeVotersHaveEpoch(current.epoch(), effectiveTimeoutNanos())) {
      heartbeatNanos = current.heartbeatNanos();
      electionNanos = current.electionNanos();
      epochAdopted = true;
    }
  }
}
