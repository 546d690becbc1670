package io.coxswain.raft;

/// Delays the announcement of a new commit index, so that the next append can carry it to the
/// followers.
///
/// The announcement is delayed only while most commits are soon followed by a proposal. With sparse
/// writes, a delay would slow down watchers and save no message.
final class CommitDelay {
  /// The longest time that the leader delays sending a new commit index. The value keeps the delay
  /// below 2 ms even if the timer fires slightly late.
  private static final long WAIT_NANOS = 1_800_000;

  private static final int SCORE_TO_WAIT = 4;
  private static final int SCORE_MAX = 8;

  /// Measures whether delaying is worthwhile. The score rises when a proposal follows a commit
  /// within [#WAIT_NANOS], and falls when the proposal comes later.
  private int score;

  /// The time by which the next proposal must arrive to raise `score`. It is [#WAIT_NANOS] after
  /// the first commit since the previous proposal.
  private long proposalExpectedNanos = Deadline.NEVER;

  private long deadlineNanos = Deadline.NEVER;

  void onProposal(long nowNanos) {
    if (proposalExpectedNanos != Deadline.NEVER) {
      boolean late = Deadline.isDue(nowNanos, proposalExpectedNanos);
      score = Math.clamp(score + (late ? -1L : 1L), 0, SCORE_MAX);
      proposalExpectedNanos = Deadline.NEVER;
    }
  }

  void onCommit(long nowNanos) {
    proposalExpectedNanos = Deadline.earlier(proposalExpectedNanos, nowNanos + WAIT_NANOS);
    if (score >= SCORE_TO_WAIT) {
      deadlineNanos = Deadline.earlier(deadlineNanos, nowNanos + WAIT_NANOS);
    }
  }

  boolean isWaiting() {
    return deadlineNanos != Deadline.NEVER;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  void stopWaiting() {
    deadlineNanos = Deadline.NEVER;
  }
}
