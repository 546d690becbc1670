package io.coxswain.server.node;

import io.coxswain.server.cluster.consensus.ConsensusView;
import java.util.Map;

/// Starts a new cluster's first election without waiting for an election timeout. The member with
/// the lowest ID starts a pre-vote once it is connected to all others. If that fails, the normal
/// election timers apply.

final class FirstElection {
  /// The term that a bootstrap or a restore writes. This term never has a leader.
  private static final long INITIAL_TERM = 1;

  /// The pre-vote is repeated at this interval, because a peer drops it while still opening its
  /// data.
  private static final long REPEAT_NANOS = 100_000_000L;

  private final long memberId;
  private final Runnable campaign;
  private long dueNanos;

  FirstElection(long memberId, Runnable campaign, long nowNanos) {
    this.memberId = memberId;
    this.campaign = campaign;
    this.dueNanos = nowNanos;
  }

  /// Starts a pre-vote if one is due, and returns whether to call again.
  ///
  /// @param connected whether each other member is connected, by ID
  boolean campaignIfDue(ConsensusView view, Map<Long, Boolean> connected, long nowNanos) {
    if (view.term() != INITIAL_TERM
        || nowNanos - view.leaderSinceNanos() > view.electionNanos()
        || connected.keySet().stream()
            .anyMatch(other -> Long.compareUnsigned(other, memberId) < 0)) {
      return false;
    }
    if (!connected.isEmpty() && !connected.containsValue(false) && nowNanos - dueNanos >= 0) {
      dueNanos = nowNanos + REPEAT_NANOS;
      campaign.run();
    }
    return true;
  }
}
