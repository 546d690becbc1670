package io.coxswain.server.cluster.monitor;

/// Measures how long the previous two leaders' terms lasted, as observed by this member.
final class TermLengths {

  private static final long UNKNOWN = Long.MAX_VALUE;

  private long term;
  private long beganNanos;
  private long lastNanos = UNKNOWN;
  private long beforeLastNanos = UNKNOWN;

  /// Records that `newTerm` has a leader, which ends the previous term.
  void onLeaderElected(long newTerm, long nowNanos) {
    if (newTerm > term) {
      beforeLastNanos = lastNanos;
      lastNanos = term == 0 ? UNKNOWN : nowNanos - beganNanos;
      term = newTerm;
      beganNanos = nowNanos;
    }
  }

  /// Returns the duration of the longer of the previous two terms, so that one short term does not
  /// count as instability. Returns `Long.MAX_VALUE` until both durations are known.
  long longestRecentTermNanos() {
    return Math.max(lastNanos, beforeLastNanos);
  }
}
