package io.coxswain.raft;

/// The candidate role: requests votes in the current term (thesis 3.4). The candidate's own vote
/// counts once that vote is on disk.
final class Candidate extends Candidacy {
  /// Whether this election is a leader transfer, in which voters ignore recent contact with the
  /// leader.
  private final boolean isTransfer;

  Candidate(Core core, boolean isTransfer) {
    super(core);
    this.isTransfer = isTransfer;
  }

  @Override
  public RoleKind kind() {
    return RoleKind.CANDIDATE;
  }

  @Override
  public void start() {
    for (Long voter : core.conf().voters()) {
      if (voter != core.id()) {
        // Persist the candidate's vote for itself first, so that it cannot vote again in this term
        // after a crash.
        core.outbox.sendAfterPersist(voteRequestFor(voter));
      }
    }
  }

  private Message.Vote voteRequestFor(long voter) {
    return new Message.Vote(
        core.id(),
        voter,
        core.term(),
        core.log.lastIndex(),
        core.log.lastTerm(),
        core.candidateTimeoutNanos(),
        isTransfer);
  }

  @Override
  public void onPersisted() {
    if (core.log.persistQueue().isVoteDurable(core.term(), core.id())) {
      countVote(core.id(), true);
    }
  }

  @Override
  void onWon() {
    core.becomeLeader();
  }
}
