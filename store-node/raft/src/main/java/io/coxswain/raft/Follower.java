package io.coxswain.raft;

import java.util.ArrayList;
import java.util.List;

/// The follower role: replicates the leader's log, or waits for a leader to be elected.
final class Follower implements Role {
  /// How long a deferred pre-vote request is kept although the leader is still being heard from.
  /// The leader may have crashed anyway: the requester may have detected the crash a few
  /// milliseconds before this member, and the leader's last heartbeat may still have been in
  /// flight.
  private static final long HOLD_NANOS = 200_000_000;

  /// When the leader is known to be down, members campaign this far apart. This gives the previous
  /// member time to detect the crash, run its pre-vote and persist its own vote.
  private static final long GONE_SLOT_NANOS = 50_000_000;

  private static final int RANK_UNKNOWN = -1;

  private record HeldPreVote(Message.PreVote request, long sinceNanos) {}

  private final Core core;
  private final AppendEntriesHandler receiver;
  private final ForwardedReads reads;

  /// The leader of this term, or [MemberId#NONE] until it has sent a message.
  private long leader;

  /// The time of the last message from the leader, or the time at which this member began to wait
  /// for a leader.
  private long heardNanos;

  /// This member's random share of the election jitter, in 1/65536ths.
  private final int jitterFraction;

  private int rank = RANK_UNKNOWN;

  /// The election timeout of the candidate that this member voted for, which is a lower bound for
  /// this member's own timeout. The new leader's first heartbeat resets this field. An append does
  /// not reset it, because only heartbeats carry the leader's timeout.
  private long candidateTimeoutNanos;

  /// Whether to campaign at once. It is set when a candidate with a less up-to-date log requests a
  /// vote while the leader is down or has been silent for an election timeout.
  private boolean campaignNow;

  private final List<HeldPreVote> preVotes = new ArrayList<>();

  Follower(Core core, long leader) {
    this.core = core;
    this.leader = leader;
    this.heardNanos = core.now();
    this.jitterFraction = core.randomFraction();
    this.receiver = new AppendEntriesHandler(core);
    this.reads = new ForwardedReads(core);
  }

  @Override
  public RoleKind kind() {
    return RoleKind.FOLLOWER;
  }

  @Override
  public long leader() {
    return leader;
  }

  // Timers.

  @Override
  public long deadlineNanos() {
    long held = preVotes.isEmpty() ? Deadline.NEVER : ignoreVotesUntilNanos();
    return Deadline.earlier(Deadline.earlier(electionDeadlineNanos(), held), reads.deadlineNanos());
  }

  private long electionDeadlineNanos() {
    return core.postponeElectionAfterStepDown(electionTimerNanos());
  }

  private long electionTimerNanos() {
    boolean mayCampaign = core.mayCampaign();
    if (!mayCampaign && leader == MemberId.NONE) {
      return Deadline.NEVER;
    }
    if (mayCampaign && (core.conf().voters().size() == 1 || campaignNow)) {
      return heardNanos;
    }
    if (hasLeaderExited() || shouldRetryElectionSoon()) {
      return heardNanos + failoverDelayNanos();
    }
    return heardNanos + electionTimeoutNanos() + jitterWithin(core.timing.jitterNanos());
  }

  private boolean hasLeaderExited() {
    return leader != MemberId.NONE && core.hasPeerExited(leader);
  }

  private boolean shouldRetryElectionSoon() {
    return leader == MemberId.NONE && candidateTimeoutNanos == 0 && core.shouldRetryElectionSoon();
  }

  /// The delay before campaigning when a member is known to be down. The leader's heartbeats give
  /// each member a rank, and the most up-to-date member, at rank 0, starts at once. A member
  /// without a rank picks a random delay.
  private long failoverDelayNanos() {
    return rank == RANK_UNKNOWN
        ? jitterWithin(GONE_SLOT_NANOS * core.conf().voters().size())
        : GONE_SLOT_NANOS * rank;
  }

  private long electionTimeoutNanos() {
    long own = leader == MemberId.NONE ? core.candidateTimeoutNanos() : core.timing.electionNanos();
    return Math.max(own, candidateTimeoutNanos);
  }

  /// This member's jitter within `span`. Each member has a slot given by its rank, and a random
  /// offset within the slot. A member without a rank uses the whole span.
  private long jitterWithin(long span) {
    if (rank == RANK_UNKNOWN) {
      return Core.fractionOf(span, jitterFraction);
    }
    long slot = span / core.conf().voters().size();
    return slot * rank + Core.fractionOf(slot, jitterFraction);
  }

  @Override
  public void tick() {
    reads.resendIfDue(leader);
    if (!hasLiveLeader()) {
      replayDeferredPreVotes();
    }
    if (!Deadline.isDue(core.now(), electionDeadlineNanos())) {
      return;
    }
    if (core.mayCampaign()) {
      core.preCampaign();
    } else {
      leader = MemberId.NONE;
      reads.dropAll();
    }
  }

  @Override
  public boolean hasLiveLeader() {
    return leader != MemberId.NONE
        && !hasLeaderExited()
        && core.now() - ignoreVotesUntilNanos() < 0;
  }

  private long ignoreVotesUntilNanos() {
    return heardNanos + Math.max(core.timing.leaderStickinessNanos(), candidateTimeoutNanos);
  }

  @Override
  public void onVoteGranted(long retryNanos) {
    heardNanos = core.now();
    candidateTimeoutNanos = Math.clamp(retryNanos, 0, Core.RETRY_NANOS_MAX);
  }

  @Override
  public void onPreVoteGranted(Message.PreVote request) {
    if (hasLeaderExited()) {
      heardNanos = core.now();
    }
  }

  @Override
  public void deferPreVote(Message.PreVote request) {
    preVotes.removeIf(other -> other.request().from() == request.from());
    if (preVotes.size() < core.conf().voters().size()) {
      preVotes.add(new HeldPreVote(request, core.now()));
    }
  }

  /// Processes the deferred pre-votes, once the leader is considered down.
  private void replayDeferredPreVotes() {
    List<HeldPreVote> waiting = List.copyOf(preVotes);
    preVotes.clear();
    waiting.forEach(pre -> core.receive(pre.request()));
  }

  @Override
  public void onHint(Input.Hint hint) {
    if (hint instanceof Input.PeerGone(long peer)) {
      // Drop the dead peer's pre-vote, because processing it later would mark the peer as alive.
      preVotes.removeIf(pre -> pre.request().from() == peer);
      if (peer == leader) {
        heardNanos = core.now();
        replayDeferredPreVotes();
      }
    }
  }

  @Override
  public void campaignSooner() {
    if (leader == MemberId.NONE) {
      core.resetFailedElections();
    }
    campaignNow |= leader != MemberId.NONE && !hasLiveLeader();
  }

  // Messages from the leader.

  @Override
  public void receive(Message message) {
    switch (message) {
      case Message.Append append -> {
        if (acceptLeader(append)) {
          receiver.append(append);
        }
      }
      case Message.Heartbeat heartbeat -> {
        if (acceptLeader(heartbeat)) {
          handleHeartbeat(heartbeat);
        }
      }
      case Message.InstallSnapshot offer -> {
        if (acceptLeader(offer)) {
          receiver.handleSnapshot(offer);
        }
      }
      case Message.TimeoutNow order -> {
        if (order.from() == leader && core.mayCampaign()) {
          core.campaign(true);
        }
      }
      case Message.ReadReply reply -> reads.onReply(reply);
      case Message.PreVote _,
          Message.PreVoteReply _,
          Message.Vote _,
          Message.VoteReply _,
          Message.AppendReply _,
          Message.HeartbeatReply _,
          Message.ReadRequest _,
          Message.ProposeForward _ -> {
        // These messages are for another role.
      }
    }
  }

  /// Records contact with the leader. Returns false for a message from a second leader in the same
  /// term, which is invalid.
  private boolean acceptLeader(Message message) {
    if (leader != MemberId.NONE && leader != message.from()) {
      core.countIgnoredMessage();
      return false;
    }
    leader = message.from();
    if (hasLeaderExited()) {
      return true;
    }
    heardNanos = core.now();
    campaignNow = false;
    preVotes.removeIf(pre -> core.now() - pre.sinceNanos() > HOLD_NANOS);
    core.resetFailedElections();
    return true;
  }

  private void handleHeartbeat(Message.Heartbeat heartbeat) {
    boolean ranked = heartbeat.rank() >= 0 && heartbeat.rank() < core.conf().voters().size();
    rank = ranked ? heartbeat.rank() : RANK_UNKNOWN;
    core.timing.onHeartbeat(core.term(), heartbeat.timing());
    candidateTimeoutNanos = 0;
    receiver.commit(heartbeat.commit());
    core.outbox.sendNow(
        new Message.HeartbeatReply(
            core.id(), leader, core.term(), heartbeat.round(), core.timing.adoptedEpoch()));
  }

  @Override
  public void onSnapshotFromOldTerm(Message.InstallSnapshot offer) {
    receiver.handleSnapshot(offer);
  }

  @Override
  public void onSnapshotInstalled(long index) {
    if (leader != MemberId.NONE) {
      receiver.acknowledge(leader, index);
    }
  }

  // Forwarding to the leader.

  @Override
  public ProposalResult propose(List<Payload> payloads) {
    if (leader == MemberId.NONE) {
      return new ProposalResult.Refused(ProposalResult.Reason.NO_LEADER);
    }
    core.outbox.sendNow(new Message.ProposeForward(core.id(), leader, core.term(), payloads));
    return new ProposalResult.Forwarded(leader, core.term());
  }

  @Override
  public void read(long requestId) {
    reads.forward(requestId, leader);
  }

  @Override
  public void onLeave() {
    reads.dropAll();
  }
}
