package io.coxswain.tempo;

/// A period in which the cluster could commit nothing.
///
/// @param leader the leader at the time
/// @param ageMillis the time since the stall ended
public record Stall(Kind kind, String leader, long millis, long ageMillis) {

  /// Why nothing was committed.
  public enum Kind {
    /// The leader was running, and no quorum responded.
    QUORUM_GAP,
    /// The leader's process did not run.
    LEADER_PAUSE,
    /// The leader was running, lost contact and was replaced.
    LEADER_CUT_OFF,
    /// An election, until the new leader's first commit.
    LEADER_CHANGE;

    /// Whether a new leader ends such a stall.
    boolean endsWithElection() {
      return this == LEADER_PAUSE || this == LEADER_CUT_OFF;
    }
  }
}
