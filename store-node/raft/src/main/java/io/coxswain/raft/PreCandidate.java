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
        core.outbox.now(
            new Message.PreVote(
                core.id(), voter, core.term() + 1, core.log.lastIndex(), core.log.lastTerm()));
      }
    }
    count(core.id(), true);
  }

  /// Avoids a split vote between two pre-candidates. The one with the staler log yields, or the one
  /// with the lower ID if the logs are equal.
  @Override
  public void grantedPreVote(Message.PreVote rival) {
    boolean evenLogs =
        rival.lastTerm() == core.log.lastTerm() && rival.lastIndex() == core.log.lastIndex();
    if (!evenLogs || Long.compareUnsigned(rival.from(), core.id()) > 0) {
      core.follow(core.term(), MemberId.NONE);
    }
  }

  /// Becomes a follower after voting in the current term. That candidate is about to win, and a
  /// campaign in the next term would depose it at once.
  @Override
  public void granted(long retryNanos) {
    core.follow(core.term(), MemberId.NONE);
    core.role().granted(retryNanos);
  }

  @Override
  void won() {
    core.campaign(false);
  }
}
