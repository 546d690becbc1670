package io.coxswain.server.statemachine.lease;

/// The Raft terms before the current one, as this member observed them.
///
/// @param longestNanos the duration of the longer of the previous two terms; `Long.MAX_VALUE` if
///     unknown
/// @param shortFromNanos the start of the unbroken series of short terms that precedes the current
///     term. A term is short if its leader has no time to lower a checkpoint.
/// @param shortUntilNanos the start of the last term of that series. That term is left out because
///     it may have ended in an election, during which no client could renew.
public record RecentTerms(long longestNanos, long shortFromNanos, long shortUntilNanos) {

  /// Whether the previous two terms were both short.
  boolean areShort() {
    return shortUntilNanos != shortFromNanos;
  }

  /// Returns how much of the series of short terms lies after the given time.
  long shortNanosAfter(long nanos) {
    return Math.clamp(shortUntilNanos - nanos, 0, shortUntilNanos - shortFromNanos);
  }
}
