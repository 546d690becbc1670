package io.coxswain.raft;

import org.jspecify.annotations.Nullable;

/// Tracks a leader's removal of a voter from an even number of voters, which lowers the quorum.
///
/// The removed member exits once it knows of the commit. Voters that miss or forget the commit still
/// need the old quorum, and may be too few for it. So a voter that stays must know the commit
/// durably, unless the other voters form the old quorum by themselves (decision 087).
final class VoterRemoval {
  private final Core core;
  private final Peers peers;
  private long index;
  private long memberId = MemberId.NONE;
  private long sinceNanos;

  /// Finds a removal among the uncommitted entries of earlier leaders.
  VoterRemoval(Core core, Peers peers) {
    this.core = core;
    this.peers = peers;
    for (long at = core.log.commit() + 1; at <= core.log.lastIndex(); at++) {
      recordEntry(at, core.log.confOrTimingChangeAt(at));
    }
  }

  void recordEntry(long entryIndex, @Nullable Payload payload) {
    if (payload instanceof Payload.Membership(ConfChange change)
        && change.kind() == ConfChange.Kind.REMOVE
        && core.conf().voters().size() % 2 == 0
        && core.conf().isVoter(change.memberId())) {
      index = entryIndex;
      memberId = change.memberId();
      sinceNanos = core.now();
    }
  }

  /// Whether the newest committed entry is such a removal of another voter.
  boolean needsCommitSync() {
    return index == core.log.commit() && memberId != core.id();
  }

  /// The highest index that this leader may commit.
  long maxCommittableIndex() {
    return needsOwnAck() ? index - 1 : Long.MAX_VALUE;
  }

  /// Whether another leader has to commit this leader's removal. The other voters get `waitNanos` to
  /// acknowledge it, if there are enough of them for a quorum.
  boolean needsLeaderTransfer(long waitNanos) {
    return needsOwnAck() && (hasTwoVoters() || core.now() - sinceNanos >= waitNanos);
  }

  /// Whether the removal of one of two voters is uncommitted. Further entries could then leave the
  /// removed member with the longer log. It would refuse its vote, which the other voter needs until
  /// it learns of the commit, and would never start an election itself.
  boolean blocksCommands() {
    return index > core.log.commit() && hasTwoVoters();
  }

  private boolean needsOwnAck() {
    return memberId == core.id()
        && index > core.log.commit()
        && peers.quorumMatchIndexOfOthers() < index;
  }

  private boolean hasTwoVoters() {
    return core.conf().voters().size() == 2;
  }
}
