package io.coxswain.raft;

/// Checks each message's addresses and term before the current role handles it (thesis 3.3).
final class TermGate {
  private final Core core;
  private final VoteHandler votes;

  TermGate(Core core) {
    this.core = core;
    this.votes = new VoteHandler(core);
  }

  void receive(Message message) {
    boolean plausible =
        message.to() == core.id()
            && message.from() != core.id()
            && message.from() != MemberId.NONE
            && message.term() > 0;
    if (!plausible) {
      core.countIgnoredMessage();
      return;
    }
    if (!message.isBulk()) {
      core.markAlive(message.from());
    }
    switch (message) {
      case Message.PreVote request -> votes.handle(request);
      case Message.Vote request -> votes.handle(request);
      case Message.PreVoteReply reply when reply.granted() -> {
        // A granted pre-vote carries the proposed term, so it must not advance this member's term.
        if (reply.term() == core.term() + 1) {
          core.role().receive(reply);
        }
      }
      case Message.PreVoteReply _,
          Message.VoteReply _,
          Message.Append _,
          Message.AppendReply _,
          Message.Heartbeat _,
          Message.HeartbeatReply _,
          Message.InstallSnapshot _,
          Message.TimeoutNow _,
          Message.ReadRequest _,
          Message.ReadReply _,
          Message.ProposeForward _ ->
          checkTermAndDispatch(message);
    }
  }

  private void checkTermAndDispatch(Message message) {
    if (message.term() < core.term()) {
      if (message instanceof Message.InstallSnapshot offer) {
        core.role().onSnapshotFromOldTerm(offer);
      }
      if (isFromLeader(message)) {
        replyWithNewerTerm(message);
      }
      return;
    }
    if (message.term() > core.term()) {
      core.becomeFollower(message.term(), isFromLeader(message) ? message.from() : MemberId.NONE);
    }
    core.role().receive(message);
  }

  /// Tells a stale leader about the newer term. Otherwise a member whose term advanced during a
  /// partition could never rejoin: its pre-votes are rejected, and it ignores the leader's appends.
  private void replyWithNewerTerm(Message message) {
    core.outbox.sendNow(
        Message.AppendReply.rejected(core.id(), message.from(), core.term(), 0, 0, 0));
  }

  private static boolean isFromLeader(Message message) {
    return message instanceof Message.Append
        || message instanceof Message.Heartbeat
        || message instanceof Message.InstallSnapshot;
  }
}
