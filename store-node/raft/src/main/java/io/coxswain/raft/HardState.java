package io.coxswain.raft;

/// The state that is persisted along with the log (thesis 3.8). It includes the commit index,
/// because a restarted member must apply committed membership changes before it takes part again.
///
/// @param term the latest term seen
/// @param vote the member that this one voted for in `term`, or [MemberId#NONE]
/// @param commit the highest index known to be committed
public record HardState(long term, long vote, long commit) {
  public static final HardState INITIAL = new HardState(0, MemberId.NONE, 0);

  public HardState {
    Checks.requireNonNegative("term", term);
    Checks.requireNonNegative("commit", commit);
  }
}
