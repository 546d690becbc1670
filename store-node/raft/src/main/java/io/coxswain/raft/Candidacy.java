package io.coxswain.raft;

import io.coxswain.raft.quorum.VoteTally;
import java.util.List;

/// The common behaviour of pre-candidates and candidates. They count one round of votes until it
/// times out, and reject proposals and reads meanwhile.
abstract sealed class Candidacy implements Role permits PreCandidate, Candidate {
  final Core core;
  private final ElectionRound round;

  Candidacy(Core core) {
    this.core = core;
    this.round = new ElectionRound(core);
  }

  /// Called when a quorum has granted its votes.
  abstract void onWon();

  /// Counts one response, and changes role if it decides the round.
  final void countVote(long voter, boolean granted) {
    handleOutcome(round.recordVote(voter, granted));
  }

  private void handleOutcome(VoteTally.Outcome outcome) {
    switch (outcome) {
      case WON -> onWon();
      case LOST -> {
        core.recordFailedElection();
        core.becomeFollower(core.term(), MemberId.NONE);
      }
      case OPEN -> {}
    }
  }

  @Override
  public final long leader() {
    return MemberId.NONE;
  }

  @Override
  public final boolean hasLiveLeader() {
    return false;
  }

  @Override
  public final long deadlineNanos() {
    return round.deadlineNanos();
  }

  @Override
  public final void tick() {
    if (round.hasExpired()) {
      core.recordFailedElection();
      core.preCampaign();
    }
  }

  @Override
  public final void receive(Message message) {
    switch (message) {
      case Message.PreVoteReply reply when kind() == RoleKind.PRE_CANDIDATE ->
          countVote(reply.from(), reply.granted());
      case Message.VoteReply reply when kind() == RoleKind.CANDIDATE ->
          countVote(reply.from(), reply.granted());
      case Message.Append _, Message.Heartbeat _, Message.InstallSnapshot _ -> {
        // Ignore a delayed message from a leader whose process has exited.
        if (!core.hasPeerExited(message.from())) {
          core.becomeFollower(core.term(), message.from());
          core.receive(message);
        }
      }
      case Message.PreVote _,
          Message.PreVoteReply _,
          Message.Vote _,
          Message.VoteReply _,
          Message.AppendReply _,
          Message.HeartbeatReply _,
          Message.TimeoutNow _,
          Message.ReadRequest _,
          Message.ReadReply _,
          Message.ProposeForward _ -> {
        // These messages are for another role.
      }
    }
  }

  @Override
  public final void onHint(Input.Hint hint) {
    switch (hint) {
      case Input.Reachable(long peer) when core.conf().isVoter(peer) -> round.resetBackoff();
      case Input.PeerGone _ -> handleOutcome(round.outcome());
      case Input.Reachable _,
          Input.Unreachable _,
          Input.SnapshotSent _,
          Input.TransferLeadership _ -> {}
    }
  }

  @Override
  public final void campaignSooner() {
    round.resetBackoff();
  }

  @Override
  public final ProposalResult propose(List<Payload> payloads) {
    return new ProposalResult.Refused(ProposalResult.Reason.NO_LEADER);
  }

  @Override
  public final void read(long requestId) {
    core.outbox.dropRead(requestId);
  }
}
