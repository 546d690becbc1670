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
    return tally.outcome(core.conf().voters(), core::hasPeerExited);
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

  /// Resets the election backoff after an event that makes an election more likely to succeed. If
  /// the round has already outlasted the shorter timeout, it expires after a random delay instead
  /// of at once. Other members may react to the same event, and would otherwise campaign at the
  /// same moment.
  void resetBackoff() {
    core.resetFailedElections();
    if (hasExpired()) {
      startNanos = core.now() - core.candidateTimeoutNanos();
    }
  }
}
