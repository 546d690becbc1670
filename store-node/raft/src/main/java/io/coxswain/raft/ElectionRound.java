package io.coxswain.raft;

import io.coxswain.raft.quorum.VoteTally;

/// The votes and the deadline of one election or pre-vote.
final class ElectionRound {
  private final Core core;
  private final VoteTally tally = new VoteTally();
  private final int fraction;
  private long startNanos;

  ElectionRound(Core core) {
    this.core = core;
    this.startNanos = core.now();
    this.fraction = core.randomFraction();
  }

  VoteTally.Outcome recordVote(long voter, boolean granted) {
    tally.record(voter, granted);
    return outcome();
  }

  /// The current outcome, assuming that voters known to be down will not respond.
  VoteTally.Outcome outcome() {
    return tally.outcome(core.conf().voters(), core::isGone);
  }

  /// The time at which the round expires. The jitter spans at least half the timeout, or competing
  /// candidates could split the vote indefinitely.
  long deadlineNanos() {
    long retry = core.candidateTimeoutNanos();
    long spread = Math.max(core.timing.jitterNanos(), retry / 2);
    return startNanos + retry + Core.fractionOf(spread, fraction);
  }

  boolean hasExpired() {
    return Deadline.isDue(core.now(), deadlineNanos());
  }

  /// Resets the backoff because an election has become more likely to succeed. If the shorter
  /// timeout has already passed, the round expires after a random delay, because other members may
  /// react to the same event.
  void resetBackoff() {
    core.resetFailedElections();
    if (hasExpired()) {
      startNanos = core.now() - core.candidateTimeoutNanos();
    }
  }
}
