package io.coxswain.raft;

import io.coxswain.raft.ProposalResult.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The leader role. It appends and replicates proposals, commits entries that a quorum has on disk,
/// confirms reads, and steps down if it cannot reach a quorum (thesis 6.2).
///
/// Appends and read rounds are deferred until [#flush()], so that one message covers all inputs of
/// a turn.
final class Leader implements Role {
  final Core core;
  final Peers peers;
  final LeaderTiming tempo;
  final LeadershipTransfer transfer;
  private final HintHandler hints;
  private final Replication replication;
  private final HeartbeatRounds rounds = new HeartbeatRounds();
  private final ReadRounds reads;
  private final ReadQuorum readQuorum = new ReadQuorum();
  private final CommitDelay commitDelay = new CommitDelay();
  private final VoterRemoval removal;
  private final ProposalGate gate;
  private long lastHeartbeatNanos;
  private long confirmedRound;

  /// Whether [#flush()] may have messages to send.
  private boolean dirty = true;

  /// @param retryNanos the timeout of the election that this member won
  Leader(Core core, long retryNanos) {
    this.core = core;
    peers = new Peers(core);
    peers.syncWithMembership();
    tempo = new LeaderTiming(core, peers, retryNanos);
    transfer = new LeadershipTransfer(core);
    hints = new HintHandler(core, peers, tempo, transfer);
    replication = new Replication(core, commitDelay);
    reads = new ReadRounds(core, peers);
    removal = new VoterRemoval(core, peers);
    gate = new ProposalGate(core, removal, core.log.lastIndex() + 1, core.log.uncommittedBytes());
  }

  /// Appends an empty entry in the new term, which lets older entries commit (thesis 3.6.2, 6.4).
  @Override
  public void start() {
    append(new Payload.Empty());
    broadcastHeartbeat();
  }

  @Override
  public RoleKind kind() {
    return RoleKind.LEADER;
  }

  @Override
  public long leader() {
    return core.id();
  }

  /// Always true, because a leader that loses its quorum steps down by itself.
  @Override
  public boolean hasLiveLeader() {
    return true;
  }

  // Timers.

  @Override
  public long deadlineNanos() {
    long sending =
        Deadline.earlier(
            broadcastDeadlineNanos(),
            Deadline.earlier(reads.deadlineNanos(), commitDelay.deadlineNanos()));
    return Deadline.earlier(
        Deadline.earlier(sending, quorumDeadlineNanos()), transfer.deadlineNanos());
  }

  private long broadcastDeadlineNanos() {
    return Deadline.earlier(
        lastHeartbeatNanos + tempo.heartbeatNanos(), readQuorum.deadlineNanos());
  }

  private long quorumDeadlineNanos() {
    long wait = Math.max(tempo.effectiveTimeoutNanos(), core.timing.quorumWaitNanos());
    return core.conf().voters().size() == 1
        ? Deadline.NEVER
        : core.now() - peers.nanosSinceQuorumContact() + wait;
  }

  @Override
  public void tick() {
    transfer.abortIfExpired();
    if (Deadline.isDue(core.now(), commitDelay.deadlineNanos())) {
      commitDelay.stopWaiting();
      dirty = true;
    }
    dirty |= reads.isRoundDue();
    if (Deadline.isDue(core.now(), quorumDeadlineNanos())) {
      core.becomeFollower(core.term(), MemberId.NONE);
    } else if (Deadline.isDue(core.now(), broadcastDeadlineNanos())) {
      tempo.maybeAdoptEpoch(gate.hasCommittedInOwnTerm());
      broadcastHeartbeat();
    }
  }

  private void broadcastHeartbeat() {
    lastHeartbeatNanos = core.now();
    readQuorum.onBroadcast();
    sendHeartbeats(rounds.begin(core.now()), peers.all());
  }

  private void beginReadRound() {
    if (readQuorum.hasFastVoters(core.now())) {
      long round = rounds.begin(core.now());
      sendHeartbeats(round, readQuorum.beginRound(round, core.now()));
    } else {
      broadcastHeartbeat();
    }
  }

  private void sendHeartbeats(long round, Collection<Peer> receivers) {
    if (gate.hasCommittedInOwnTerm()) {
      reads.begin(round);
    }
    List<Long> succession = peers.successionOrder(tempo.effectiveTimeoutNanos());
    for (Peer peer : receivers) {
      core.outbox.sendNow(
          new Message.Heartbeat(
              core.id(),
              peer.id,
              core.term(),
              Math.min(peer.progress.match(), core.log.commit()),
              round,
              tempo.advertisedTiming(),
              succession.indexOf(peer.id)));
    }
    confirmHeartbeatRounds();
  }

  private void confirmHeartbeatRounds() {
    long round = peers.latestRoundAckedByQuorum(rounds.latest());
    if (round > confirmedRound) {
      confirmedRound = round;
      boolean completedReads = reads.confirm(round);
      if (rounds.isTracked(round)) {
        tempo.recordQuorumRoundTrip(core.now() - rounds.sentNanos(round));
        if (completedReads) {
          readQuorum.onConfirmed(
              round, peers.votersThatAcked(round), rounds.sentNanos(round), core.now());
        }
      }
      dirty |= reads.isRoundDue() || (completedReads && commitDelay.isWaiting());
    }
  }

  // Messages.

  @Override
  public void receive(Message message) {
    Peer peer = peers.get(message.from());
    if (peer == null) {
      return;
    }
    peer.recordContact(core.now());
    switch (message) {
      case Message.AppendReply reply -> handleAppendReply(peer, reply);
      case Message.HeartbeatReply reply -> handleHeartbeatReply(peer, reply);
      case Message.ReadRequest request -> handleReadRequest(peer, request.requestId());
      case Message.ProposeForward forward -> {
        if (!forward.payloads().isEmpty()) {
          propose(forward.payloads());
          peer.markAwaitingCommit(core.log.lastIndex());
        }
      }
      case Message.Append _,
          Message.Heartbeat _,
          Message.InstallSnapshot _,
          Message.ReadReply _,
          Message.TimeoutNow _ ->
          core.countIgnoredMessage();
      case Message.PreVote _, Message.PreVoteReply _, Message.Vote _, Message.VoteReply _ -> {
        // Late messages from the election that this member won.
      }
    }
    if (!transfer.isInProgress() && removal.needsLeaderTransfer(tempo.heartbeatNanos())) {
      long successor = peers.successionOrder(tempo.effectiveTimeoutNanos()).getFirst();
      onHint(new Input.TransferLeadership(successor));
    }
  }

  private void handleAppendReply(Peer peer, Message.AppendReply reply) {
    if (replication.handleReply(peer, reply)) {
      maybeCommit();
      transfer.sendTimeoutNowIfCaughtUp(peer);
    }
    dirty = true;
  }

  private void handleHeartbeatReply(Peer peer, Message.HeartbeatReply reply) {
    if (!rounds.isTracked(reply.round())) {
      return;
    }
    peer.recordHeartbeatAck(reply.round(), rounds.sentNanos(reply.round()));
    peer.recordTimingEpoch(reply.timingEpoch());
    tempo.maybeAdoptEpoch(gate.hasCommittedInOwnTerm());
    transfer.sendTimeoutNowIfCaughtUp(peer);
    replication.probeIfStalled(peer, tempo.heartbeatNanos());
    dirty = true;
    confirmHeartbeatRounds();
  }

  // Proposals and commits.

  @Override
  public ProposalResult propose(List<Payload> payloads) {
    Optional<Reason> refusal =
        transfer.isInProgress() ? Optional.of(Reason.TRANSFERRING) : gate.refusalReason(payloads);
    if (refusal.isPresent()) {
      return new ProposalResult.Refused(refusal.get());
    }
    long firstIndex = core.log.lastIndex() + 1;
    payloads.forEach(this::append);
    commitDelay.onProposal(core.now());
    return new ProposalResult.Accepted(core.term(), firstIndex, payloads.size());
  }

  private void append(Payload payload) {
    Entry entry = core.log.append(core.term(), payload);
    gate.recordAppended(entry);
    removal.recordEntry(entry.index(), payload);
    dirty = true;
  }

  @Override
  public void onPersisted() {
    maybeCommit();
  }

  @Override
  public void onEntriesRead() {
    dirty = true;
  }

  /// Commits the entries that a quorum has on disk. Only an entry of the current term commits by
  /// counting replicas, and older entries commit with it. An older entry could be overwritten even
  /// though a quorum has it (thesis 3.6.2).
  private void maybeCommit() {
    while (core.role() == this) {
      long reached = Math.min(peers.quorumMatchIndex(), removal.maxCommittableIndex());
      if (reached <= core.log.commit() || core.log.termAt(reached) != core.term()) {
        return;
      }
      core.commitUntilConfChange(reached);
    }
  }

  @Override
  public void onCommitted(long bytes) {
    gate.recordCommitted(bytes);
    commitDelay.onCommit(core.now());
    if (gate.hasCommittedInOwnTerm()) {
      core.resetFailedElections();
    }
    dirty = true;
  }

  @Override
  public void onMembershipChanged() {
    peers.all().forEach(peer -> peer.markAwaitingCommit(core.log.commit()));
    readQuorum.clear();
    if (removal.needsCommitSync()) {
      core.log.persistQueue().requestCommitSync();
    }
    for (Peer removed : peers.syncWithMembership()) {
      // A final append tells the removed member that its removal has committed. That member gets no
      // further messages.
      replication.send(removed, tempo.effectiveTimeoutNanos());
    }
    if (!core.conf().isVoter(core.id())) {
      sendAppends();
      transferToSuccessor();
      core.becomeFollower(core.term(), MemberId.NONE);
    } else if (!core.conf().isVoter(transfer.target())) {
      transfer.abort();
    }
  }

  /// Tells a fully caught-up voter to campaign when this leader is removed, so that the cluster
  /// need not wait for an election timeout.
  private void transferToSuccessor() {
    for (Long successor : peers.successionOrder(tempo.effectiveTimeoutNanos())) {
      Peer peer = peers.get(successor);
      if (peer != null && peer.progress.match() == core.log.lastIndex()) {
        core.outbox.sendNow(new Message.TimeoutNow(core.id(), successor, core.term()));
        return;
      }
    }
  }

  @Override
  public void onTimingChanged() {
    tempo.onTimingChanged();
    broadcastHeartbeat();
  }

  // Reads.

  @Override
  public void read(long requestId) {
    addRead(core.id(), requestId);
  }

  /// Handles a follower's ReadIndex request. The request carries the current term and was sent
  /// after the follower's reads arrived, so it counts as that follower's confirmation of this
  /// leader, as a heartbeat response would. If the leader and this follower form a quorum, no
  /// heartbeat round is needed.
  private void handleReadRequest(Peer peer, long requestId) {
    if (gate.hasCommittedInOwnTerm() && peers.isQuorumWith(peer)) {
      reads.reply(peer.id, requestId, core.log.commit());
      dirty = true;
    } else {
      addRead(peer.id, requestId);
    }
  }

  private void addRead(long from, long requestId) {
    reads.add(from, requestId);
    dirty = true;
  }

  // Link events and transfer requests.

  @Override
  public void onHint(Input.Hint hint) {
    dirty |= hints.handle(hint);
  }

  // Sending.

  @Override
  public boolean wantsFlush() {
    return dirty;
  }

  @Override
  public void flush() {
    if (dirty) {
      dirty = false;
      sendAppends();
      if (reads.isRoundDue() && gate.hasCommittedInOwnTerm()) {
        beginReadRound();
      }
    }
  }

  private void sendAppends() {
    if (transfer.isInProgress()) {
      commitDelay.stopWaiting();
    }
    boolean owesCommit = false;
    for (Peer peer : peers.all()) {
      replication.send(peer, tempo.effectiveTimeoutNanos());
      owesCommit |= peer.progress.needsCommitUpdate(core.log.commit());
    }
    if (!owesCommit) {
      commitDelay.stopWaiting();
    }
  }

  @Override
  public void onLeave() {
    reads.dropAll();
    if (!gate.hasCommittedInOwnTerm()) {
      core.recordFailedElection();
    }
  }
}
