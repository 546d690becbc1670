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
  final LeaderTempo tempo;
  final LeadershipTransfer transfer;
  private final HintHandler hints;
  private final Replication replication;
  private final HeartbeatRounds rounds = new HeartbeatRounds();
  private final ReadRounds reads;
  private final ReadQuorum readQuorum = new ReadQuorum();
  private final CommitDelay commitDelay = new CommitDelay();
  private final ProposalGate gate;
  private long heartbeatNanos;
  private long confirmedRound;

  /// Whether [#flush()] may have messages to send.
  private boolean dirty = true;

  /// @param retryNanos the timeout of the election that this member won
  Leader(Core core, long retryNanos) {
    this.core = core;
    peers = new Peers(core);
    peers.align();
    tempo = new LeaderTempo(core, peers, retryNanos);
    transfer = new LeadershipTransfer(core);
    hints = new HintHandler(core, peers, tempo, transfer);
    replication = new Replication(core, commitDelay);
    reads = new ReadRounds(core, peers);
    gate = new ProposalGate(core, core.log.lastIndex() + 1, core.log.uncommittedBytes());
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
  public boolean hearsLeader() {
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
    return Deadline.earlier(heartbeatNanos + tempo.heartbeatNanos(), readQuorum.deadlineNanos());
  }

  private long quorumDeadlineNanos() {
    long wait = Math.max(tempo.windowNanos(), core.timing.quorumWaitNanos());
    return core.conf().voters().size() == 1
        ? Deadline.NEVER
        : core.now() - peers.quorumSilenceNanos() + wait;
  }

  @Override
  public void tick() {
    transfer.expire();
    if (Deadline.due(core.now(), commitDelay.deadlineNanos())) {
      commitDelay.end();
      dirty = true;
    }
    dirty |= reads.wantsRound();
    if (Deadline.due(core.now(), quorumDeadlineNanos())) {
      core.follow(core.term(), MemberId.NONE);
    } else if (Deadline.due(core.now(), broadcastDeadlineNanos())) {
      tempo.settle(gate.ownTermCommitted());
      broadcastHeartbeat();
    }
  }

  private void broadcastHeartbeat() {
    heartbeatNanos = core.now();
    readQuorum.askedEverybody();
    sendHeartbeats(rounds.begin(core.now()), peers.all());
  }

  private void beginReadRound() {
    if (readQuorum.isKnown(core.now())) {
      long round = rounds.begin(core.now());
      sendHeartbeats(round, readQuorum.ask(round, core.now()));
    } else {
      broadcastHeartbeat();
    }
  }

  private void sendHeartbeats(long round, Collection<Peer> receivers) {
    if (gate.ownTermCommitted()) {
      reads.begin(round);
    }
    List<Long> succession = peers.succession(tempo.windowNanos());
    for (Peer peer : receivers) {
      core.outbox.now(
          new Message.Heartbeat(
              core.id(),
              peer.id,
              core.term(),
              Math.min(peer.progress.match(), core.log.commit()),
              round,
              tempo.wire(),
              succession.indexOf(peer.id)));
    }
    confirmRounds();
  }

  private void confirmRounds() {
    long round = peers.quorumRound(rounds.latest());
    if (round > confirmedRound) {
      confirmedRound = round;
      boolean answeredReads = reads.confirm(round);
      if (rounds.remembers(round)) {
        tempo.quorumAnswered(core.now() - rounds.sentNanos(round));
        if (answeredReads) {
          readQuorum.confirmed(round, peers.votersAt(round), rounds.sentNanos(round), core.now());
        }
      }
      dirty |= reads.wantsRound() || (answeredReads && commitDelay.isWaiting());
    }
  }

  // Messages.

  @Override
  public void receive(Message message) {
    Peer peer = peers.get(message.from());
    if (peer == null) {
      return;
    }
    peer.heard(core.now());
    if (gate.leavesOneVoter() && core.conf().isVoter(peer.id)) {
      transfer.begin(peer, tempo.windowNanos());
    }
    switch (message) {
      case Message.AppendReply reply -> appendReply(peer, reply);
      case Message.HeartbeatReply reply -> heartbeatReply(peer, reply);
      case Message.ReadRequest request -> readRequest(peer, request.requestId());
      case Message.ProposeForward forward -> {
        if (!forward.payloads().isEmpty()) {
          propose(forward.payloads());
          peer.awaitCommit(core.log.lastIndex());
        }
      }
      case Message.Append _,
          Message.Heartbeat _,
          Message.InstallSnapshot _,
          Message.ReadReply _,
          Message.TimeoutNow _ ->
          core.ignore();
      case Message.PreVote _, Message.PreVoteReply _, Message.Vote _, Message.VoteReply _ -> {
        // Late messages from the election that this member won.
      }
    }
  }

  private void appendReply(Peer peer, Message.AppendReply reply) {
    if (replication.take(peer, reply)) {
      commitWhatAQuorumHolds();
      transfer.orderIfCaughtUp(peer);
    }
    dirty = true;
  }

  private void heartbeatReply(Peer peer, Message.HeartbeatReply reply) {
    if (!rounds.remembers(reply.round())) {
      return;
    }
    peer.answered(reply.round(), rounds.sentNanos(reply.round()));
    peer.holdsEpoch(reply.timingEpoch());
    tempo.settle(gate.ownTermCommitted());
    transfer.orderIfCaughtUp(peer);
    replication.lookIntoStall(peer, tempo.heartbeatNanos());
    dirty = true;
    confirmRounds();
  }

  // Proposals and commits.

  @Override
  public ProposalResult propose(List<Payload> payloads) {
    Optional<Reason> refusal =
        transfer.isUnderWay() ? Optional.of(Reason.TRANSFERRING) : gate.refusal(payloads);
    if (refusal.isPresent()) {
      return new ProposalResult.Refused(refusal.get());
    }
    long firstIndex = core.log.lastIndex() + 1;
    payloads.forEach(this::append);
    commitDelay.proposed(core.now());
    return new ProposalResult.Accepted(core.term(), firstIndex, payloads.size());
  }

  private void append(Payload payload) {
    gate.appended(core.log.append(core.term(), payload));
    dirty = true;
  }

  @Override
  public void persisted() {
    commitWhatAQuorumHolds();
  }

  @Override
  public void entriesRead() {
    dirty = true;
  }

  /// Commits the entries that a quorum has on disk. Only an entry of the current term commits by
  /// counting replicas, and older entries commit with it. An older entry could be overwritten even
  /// though a quorum has it (thesis 3.6.2).
  private void commitWhatAQuorumHolds() {
    while (core.role() == this) {
      long reached = Math.min(peers.quorumMatch(), gate.commitMax());
      if (reached <= core.log.commit() || core.log.termAt(reached) != core.term()) {
        return;
      }
      core.commitTowards(reached);
    }
  }

  @Override
  public void committed(long bytes) {
    gate.committed(bytes);
    commitDelay.committed(core.now());
    if (gate.ownTermCommitted()) {
      core.roundsForgiven();
    }
    dirty = true;
  }

  @Override
  public void membershipChanged() {
    peers.all().forEach(peer -> peer.awaitCommit(core.log.commit()));
    readQuorum.forget();
    if (gate.committedPairRemoval()) {
      // The other voter exits when it learns of this commit. If a crash made this member forget
      // the commit, it would wait for that member's vote forever.
      core.log.persist().syncCommit();
    }
    for (Peer gone : peers.align()) {
      // A final append tells the removed member that its removal has committed. It gets no further
      // messages.
      replication.send(gone, tempo.windowNanos());
    }
    if (!core.conf().isVoter(core.id())) {
      sendAppends();
      handOver();
      core.follow(core.term(), MemberId.NONE);
    } else if (!core.conf().isVoter(transfer.target())) {
      transfer.abort();
    }
  }

  /// Tells a fully caught-up voter to campaign when this leader is removed, so that the cluster
  /// need not wait for an election timeout.
  private void handOver() {
    for (Long heir : peers.succession(tempo.windowNanos())) {
      Peer peer = peers.get(heir);
      if (peer != null && peer.progress.match() == core.log.lastIndex()) {
        core.outbox.now(new Message.TimeoutNow(core.id(), heir, core.term()));
        return;
      }
    }
  }

  @Override
  public void timingChanged() {
    tempo.changed();
    broadcastHeartbeat();
  }

  // Reads.

  @Override
  public void read(long requestId) {
    addRead(core.id(), requestId);
  }

  /// Handles a follower's ReadIndex request. It carries this term and was sent after its reads
  /// arrived, so it counts as that follower's heartbeat response. If the two members are a quorum,
  /// no round is needed.
  private void readRequest(Peer peer, long requestId) {
    if (gate.ownTermCommitted() && peers.isQuorumWith(peer)) {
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
  public void hear(Input.Hint hint) {
    dirty |= hints.hear(hint);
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
      if (reads.wantsRound() && gate.ownTermCommitted()) {
        beginReadRound();
      }
    }
  }

  private void sendAppends() {
    if (transfer.isUnderWay()) {
      commitDelay.end();
    }
    boolean owesCommit = false;
    for (Peer peer : peers.all()) {
      replication.send(peer, tempo.windowNanos());
      owesCommit |= peer.progress.owesCommit(core.log.commit());
    }
    if (!owesCommit) {
      commitDelay.end();
    }
  }

  @Override
  public void leave() {
    reads.dropAll();
    if (!gate.ownTermCommitted()) {
      core.roundFailed();
    }
  }
}
