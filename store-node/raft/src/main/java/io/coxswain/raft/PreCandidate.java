package io.coxswain.raft;

/// The pre-candidate role: checks that it could win before it increments the term (thesis 9.6).
final class PreCandidate extends Candidacy {
  PreCandidate(Core core) {
    super(core);
  }

  @Override
  public RoleKind kind() {
    return RoleKind.PRE_CANDIDATE;
  }

  @Override
  public void start() {
    for (Long voter : core.conf().voters()) {
      if (voter != core.id()) {
        core.outbox.sendNow(
            new Message.PreVote(
                core.id(), voter, core.term() + 1, core.log.lastIndex(), core.log.lastTerm()));
      }
    }
    countVote(core.id(), true);
  }

  /// Avoids a split vote between two pre-candidates. The one with the less up-to-date log becomes a
  /// follower. If the logs are equal, the one with the lower ID does.
  @Override
  public void onPreVoteGranted(Message.PreVote rival) {
    boolean equalLogs =
        rival.lastTerm() == core.log.lastTerm() && rival.lastIndex() == core.log.lastIndex();
    if (!equalLogs || Long.compareUnsigned(rival.from(), core.id()) > 0) {
      core.becomeFollower(core.term(), MemberId.NONE);
    }
  }

  /// Becomes a follower after voting for another candidate in the current term. That candidate is
  /// about to win, and a campaign in the next term would depose it at once.
  @Override
  public void onVoteGranted(long retryNanos) {
    core.becomeFollower(core.term(), MemberId.NONE);
    core.role().onVoteGranted(retryNanos);
  }

  @Override
  void onWon() {
    core.campaign(false);
  }
}
