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
  void handle(Message.PreVote request) {
    if (request.term() < core.term()) {
      replyPreVote(request, core.term(), false);
      return;
    }
    if (request.term() > core.term() && core.role().hasLiveLeader()) {
      core.role().deferPreVote(request);
      return;
    }
    boolean free = request.term() > core.term() || canVoteFor(request.from());
    boolean upToDate = core.log.isUpToDate(request.lastTerm(), request.lastIndex());
    if (free && upToDate) {
      replyPreVote(request, request.term(), true);
      core.role().onPreVoteGranted(request);
    } else {
      replyPreVote(request, core.term(), false);
      if (!upToDate) {
        core.role().campaignSooner();
      }
    }
  }

  void handle(Message.Vote request) {
    if (request.term() < core.term()) {
      replyVote(request, false);
      return;
    }
    if (request.term() > core.term()) {
      if (core.role().hasLiveLeader() && !request.sanctioned()) {
        return;
      }
      core.becomeFollower(request.term(), MemberId.NONE);
    }
    boolean upToDate = core.log.isUpToDate(request.lastTerm(), request.lastIndex());
    if (canVoteFor(request.from()) && upToDate) {
      core.voteFor(request.from());
      core.role().onVoteGranted(request.retryNanos());
      replyVote(request, true);
    } else {
      replyVote(request, false);
      if (!upToDate) {
        core.role().campaignSooner();
      }
    }
  }

  /// Whether this member may vote for the candidate. A member votes for at most one candidate per
  /// term, and for none once it knows the term's leader.
  private boolean canVoteFor(long candidate) {
    long leader = core.role().leader();
    return core.vote() == candidate
        ? leader == MemberId.NONE || leader == candidate
        : core.vote() == MemberId.NONE && leader == MemberId.NONE;
  }

  private void replyPreVote(Message.PreVote request, long term, boolean granted) {
    core.outbox.sendNow(new Message.PreVoteReply(core.id(), request.from(), term, granted));
  }

  private void replyVote(Message.Vote request, boolean granted) {
    Message reply = new Message.VoteReply(core.id(), request.from(), core.term(), granted);
    if (granted) {
      // Persist the vote first, or a crash could let this member vote twice in one term.
      core.outbox.sendAfterPersist(reply);
    } else {
      core.outbox.sendNow(reply);
    }
  }
}
