package io.coxswain.raft;

/// Handles vote and pre-vote requests in every role.
///
/// A learner responds too, because it may not yet know that it has been promoted.
final class VoteHandler {
  private final Core core;

  VoteHandler(Core core) {
    this.core = core;
  }

  /// Handles a pre-vote, which changes neither the term nor the vote (thesis 9.6).
  void answer(Message.PreVote request) {
    if (request.term() < core.term()) {
      replyPreVote(request, core.term(), false);
      return;
    }
    if (request.term() > core.term() && core.role().hearsLeader()) {
      core.role().holdPreVote(request);
      return;
    }
    boolean free = request.term() > core.term() || voteIsFreeFor(request.from());
    boolean upToDate = core.log.isUpToDate(request.lastTerm(), request.lastIndex());
    if (free && upToDate) {
      replyPreVote(request, request.term(), true);
      core.role().grantedPreVote(request);
    } else {
      replyPreVote(request, core.term(), false);
      if (!upToDate) {
        core.role().hurry();
      }
    }
  }

  void answer(Message.Vote request) {
    if (request.term() < core.term()) {
      replyVote(request, false);
      return;
    }
    if (request.term() > core.term()) {
      if (core.role().hearsLeader() && !request.sanctioned()) {
        return;
      }
      core.follow(request.term(), MemberId.NONE);
    }
    boolean upToDate = core.log.isUpToDate(request.lastTerm(), request.lastIndex());
    if (voteIsFreeFor(request.from()) && upToDate) {
      core.voteFor(request.from());
      core.role().granted(request.retryNanos());
      replyVote(request, true);
    } else {
      replyVote(request, false);
      if (!upToDate) {
        core.role().hurry();
      }
    }
  }

  /// A member votes for at most one candidate per term, and for none once another member leads that
  /// term.
  private boolean voteIsFreeFor(long candidate) {
    long leader = core.role().leader();
    return core.vote() == candidate
        ? leader == MemberId.NONE || leader == candidate
        : core.vote() == MemberId.NONE && leader == MemberId.NONE;
  }

  private void replyPreVote(Message.PreVote request, long term, boolean granted) {
    core.outbox.now(new Message.PreVoteReply(core.id(), request.from(), term, granted));
  }

  private void replyVote(Message.Vote request, boolean granted) {
    Message reply = new Message.VoteReply(core.id(), request.from(), core.term(), granted);
    if (granted) {
      // Persist the vote first, or a crash could let this member vote twice in one term.
      core.outbox.afterPersist(reply);
    } else {
      core.outbox.now(reply);
    }
  }
}
