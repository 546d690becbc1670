package io.coxswain.raft;

import io.coxswain.raft.ProposalResult.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Appends what is proposed, replicates it, commits what a quorum has on disk, answers reads, and steps
/// down when it can't reach a quorum (thesis 6.2).
///
/// Appends and read rounds are put off until [#flush()], so that one message carries a whole turn.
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

  /// Something may have to be sent.
  private boolean dirty = true;

  /// @param retryNanos how long it waited for votes when it won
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

  /// The first entry of the own term lets older ones commit (thesis 3.6.2, 6.4).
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

  /// A leader that lost its quorum steps down by itself; until then it is alive.
  @Override
  public boolean hearsLeader() {
    return true;
  }

  // Time.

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
        // Late answers to the election that was won.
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

  /// Counting replicas commits only entries of the own term; older ones ride along. Else an entry that
  /// was counted could still be overwritten (thesis 3.6.2).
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
      // A last append tells it that its removal has committed; nobody will talk to it afterwards.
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

  /// A leader that is no voter any more steps down; who holds the whole log need not wait for a timer.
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

  /// The request left after its reads had arrived, and carries this term. So it proves as much as its sender's response to a heartbeat would.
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

  // Links and orders.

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
