package io.coxswain.server.cluster.monitor;

import io.coxswain.server.statemachine.lease.RecentTerms;

/// Measures how long the previous leaders' terms lasted, as observed by this member.
final class TermLengths {

  private static final long UNKNOWN = Long.MAX_VALUE;

  /// The time that a leader needs to lower a lease checkpoint: it writes them once a second, in
  /// whole seconds.
  private static final long CHECKPOINT_NANOS = 2_000_000_000L;

  /// The election timeouts of a term that do not count toward a checkpoint: one for the extension of
  /// every lease, and up to two for the next election.
  private static final int UNCOUNTED_TIMEOUTS = 3;

  private long term;
  private long beganNanos;
  private long lastNanos = UNKNOWN;
  private long beforeLastNanos = UNKNOWN;
  private long shortFromNanos;
  private long shortUntilNanos;

  /// Records that `newTerm` has a leader, which ends the previous term.
  ///
  /// @param electionNanos the current election timeout
  void onLeaderElected(long newTerm, long nowNanos, long electionNanos) {
    if (newTerm > term) {
      beforeLastNanos = lastNanos;
      lastNanos = term == 0 ? UNKNOWN : nowNanos - beganNanos;
      if (lastNanos < CHECKPOINT_NANOS + UNCOUNTED_TIMEOUTS * electionNanos) {
        shortUntilNanos = beganNanos;
      } else {
        shortFromNanos = nowNanos;
        shortUntilNanos = nowNanos;
      }
      term = newTerm;
      beganNanos = nowNanos;
    }
  }

  /// Reports the longer of the previous two terms, so that one short term does not count as
  /// instability.
  RecentTerms recentTerms() {
    return new RecentTerms(Math.max(lastNanos, beforeLastNanos), shortFromNanos, shortUntilNanos);
  }
}
