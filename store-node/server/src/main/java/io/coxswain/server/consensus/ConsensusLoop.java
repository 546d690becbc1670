package io.coxswain.server.consensus;

import io.coxswain.raft.Input;
import io.coxswain.raft.Message;
import io.coxswain.raft.RaftNode;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Ready;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.state.ApplierEvent;
import io.coxswain.server.timing.Deadlines;
import io.coxswain.server.world.Clock;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The consensus lane: the only caller of the [RaftNode]. It never waits, never touches a disk and never
/// runs a client's code; what the core wants done it hands to the other lanes.
///
/// Its parts, each of which knows one thing: [ClientRequests] what clients want and which call an answer belongs to,
/// [DeferredMessages] what may not leave before the disk, [ElectionTimerGuard] whether a timer may be believed, [LeaderTransfers] who waits
/// for another leader, [ConsensusViews] what other threads are shown.
public final class ConsensusLoop implements Lane<ConsensusEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(ConsensusLoop.class);

  /// How often waiting calls are looked through for those whose time is up.
  private static final long SWEEP_NANOS = 500_000_000L;

  private final RaftNode raft;
  private final Clock clock;
  private final Outlets outlets;
  private final ConsensusViews views;
  private final Deadlines deadlines;
  private final ClientRequests calls;
  private final HeartbeatDelays heartbeatDelays = new HeartbeatDelays();
  private final DeferredMessages deferred;
  private final LeaderTransfers transfers = new LeaderTransfers();
  private final ElectionTimerGuard timerGuard;
  private long sweepAtNanos;
  private long steppedAtNanos;
  private boolean leaderChanged;

  /// Where the core's decisions go.
  public interface Outlets {
    /// Queues the batch of a Ready for the log; the log answers with [ConsensusEvent.Persisted].
    void persist(Ready ready);

    /// Queues a read of entries that are on disk only; the log answers with [Input.EntriesRead].
    void readLog(Ready.LogRead read);

    /// Queues a message; it may be lost.
    void send(Message message);

    /// Queues what applies, in order.
    void apply(ApplierEvent event);

    /// Has the sockets of the other members read; answered with [ConsensusEvent.PeersRead].
    void readPeers();

    /// A member needs a snapshot from here.
    void sendSnapshot(Ready.SnapshotRequest request);

    /// The state is to be replaced by a snapshot whose files are here.
    void installSnapshot(SnapshotMeta meta);

    /// The leader knows that this member has acknowledged an entry that its log lacks. The member must not go on.
    void onLostEntry(long leader, long index);

    /// Role, term or leader changed.
    void onConsensus(ConsensusView view);

    /// Bytes of log entries that are in memory now.
    void onLogMemory(long bytes);

    /// The core has taken in a message, or news of a link.
    void onInput(Input input, long nowNanos);

    /// As [#onConsensus], and also when nothing but the role changed.
    void onRole(Ready.RoleChange change, long nowNanos);

    /// The first entry of `term` is applied here.
    void onTermApplied(long term, long nowNanos);

    /// How long ago the newest moment is since which a quorum was heard; only while this member leads,
    /// before and after an answer comes in.
    void onContactGap(long nanos);
  }

  /// @param views shows the others how things stand; made of the present status
  public ConsensusLoop(
      RaftNode raft,
      Clock clock,
      Outlets outlets,
      ConsensusViews views,
      Deadlines deadlines,
      PendingCalls pending,
      RequestIds ids) {
    this.raft = raft;
    this.clock = clock;
    this.outlets = outlets;
    this.views = views;
    this.deadlines = deadlines;
    deadlines.follow(views.view().electionNanos());
    this.calls =
        new ClientRequests(this::step, outlets::apply, pending, new ReadIndexBatches(ids::next));
    this.deferred = new DeferredMessages(outlets::send);
    this.timerGuard = new ElectionTimerGuard(outlets::readPeers);
    this.steppedAtNanos = clock.nanoTime();
    this.sweepAtNanos = steppedAtNanos + SWEEP_NANOS;
  }

  /// How things stand. Any thread.
  public ConsensusView view() {
    return views.view();
  }

  /// Whether this member leads. Any thread.
  public boolean leads() {
    return views.leads();
  }

  /// Times a leader became known, since the start. Any thread.
  public long leaderChanges() {
    return views.leaderChanges();
  }

  /// Linearizable reads that failed, since the start. Any thread.
  public long failedReads() {
    return calls.failedReads();
  }

  /// Rounds of linearizable reads that had no response in the usual time, since the start. Any thread.
  public long slowReadRounds() {
    return calls.slowReadRounds();
  }

  /// Heartbeats sent late, since the start. Any thread.
  public long lateHeartbeats() {
    return heartbeatDelays.late();
  }

  @Override
  public void on(ConsensusEvent event) {
    switch (event) {
      case ConsensusEvent.Feed(Input input) -> feed(input);
      case ConsensusEvent.OfferSnapshot offer -> offer(offer);
      case ConsensusEvent.Persisted(long sequence) -> {
        step(new Input.Persisted(sequence));
        deferred.releaseUpTo(sequence);
      }
      case ConsensusEvent.PeersRead() -> {
        // A follower waits for the guard's whole time: a leader on the same host was paused too,
        // and its heartbeat is about to come.
        if (leads() || view().leader() == 0) {
          timerGuard.wasRead();
        }
      }
      case ConsensusEvent.TermApplied(long term) -> {
        outlets.onTermApplied(term, clock.nanoTime());
        calls.proposeAgain(term);
      }
      case ConsensusEvent.Propose request -> calls.add(request);
      case ConsensusEvent.ProposeAsLeader(long term, var payloads) ->
          calls.proposeAsLeader(raft.status(), term, payloads);
      case ConsensusEvent.ProposeChange proposal -> calls.proposeChange(raft.status(), proposal);
      case ConsensusEvent.Read read -> calls.add(read);
      case ConsensusEvent.Removed() -> calls.failAsStopped(clock.nanoTime());
      case ConsensusEvent.Transfer(long target, CompletableFuture<Void> done) -> {
        if (transfers.begin(raft.status(), target, done, clock.nanoTime())) {
          step(new Input.TransferLeadership(target));
        }
      }
      case ConsensusEvent.Describe(CompletableFuture<RaftStatus> answer) ->
          answer.complete(raft.status());
    }
  }

  @Override
  public void endOfTurn() {
    do {
      leaderChanged = false;
      if (view().leader() != 0) {
        calls.handIn(clock.nanoTime());
      }
      while (raft.hasReady()) {
        carryOut(raft.takeReady());
      }
    } while (leaderChanged);
    outlets.onLogMemory(raft.logBytesInMemory());
  }

  /// A proposal goes on to the disk, and what the disk has reported to the applier, without a switch of
  /// threads.
  @Override
  public boolean admitsGuests() {
    return true;
  }

  @Override
  public long nextDeadlineNanos() {
    timerGuard.set(raft.nextDeadlineNanos(), steppedAtNanos);
    long core = timerGuard.lookAtNanos();
    return core == Long.MAX_VALUE || core - sweepAtNanos > 0 ? sweepAtNanos : core;
  }

  /// The core's deadline is the one that was set when the lane asked for it just before.
  @Override
  public void onDeadline() {
    long now = clock.nanoTime();
    if (timerGuard.goesOff(now)) {
      step(new Input.Tick());
    }
    if (now - sweepAtNanos >= 0) {
      sweepAtNanos = now + SWEEP_NANOS;
      long oldest = now - deadlines.request().toNanos();
      calls.expire(view(), oldest);
      calls.countSlowReads(now, deadlines.slowRead().toNanos());
      transfers.expire(oldest);
    }
  }

  private void offer(ConsensusEvent.OfferSnapshot offer) {
    boolean busy = raft.status().installingSnapshot();
    feed(new Input.Receive(offer.message()));
    if (busy || !raft.status().installingSnapshot()) {
      outlets.apply(new ApplierEvent.Declined(offer.discard()));
    }
  }

  private void feed(Input input) {
    boolean answer = leads() && input instanceof Input.Receive(Message.HeartbeatReply _);
    long gapBefore = answer ? raft.quorumContactGapNanos() : 0;
    long stepBefore = steppedAtNanos;
    step(input);
    if (raft.lostIndex() > 0 && input instanceof Input.Receive(Message.Heartbeat beat)) {
      outlets.onLostEntry(beat.from(), raft.lostIndex());
    }
    outlets.onInput(input, steppedAtNanos);
    if (answer && !raft.isOnlyVoter()) {
      // The core's time had stood still since its last step.
      outlets.onContactGap(gapBefore + steppedAtNanos - stepBefore);
      outlets.onContactGap(raft.quorumContactGapNanos());
    }
    if (input instanceof Input.SnapshotInstalled) {
      calls.giveUpUnknown();
    }
  }

  private void step(Input input) {
    steppedAtNanos = clock.nanoTime();
    raft.step(input, steppedAtNanos);
  }

  private void carryOut(Ready ready) {
    // 1. What depends on no disk leaves first: heartbeats, and a leader's appends, which race its
    //    own disk (thesis 10.2.1).
    ready.messagesNow().forEach(this::send);
    // 2. The log takes the batch; what depends on it waits for Persisted.
    if (ready.needsPersist()) {
      outlets.persist(ready);
    }
    ready.logReads().forEach(outlets::readLog);
    deferred.hold(ready);
    // 3. Snapshots, in and out.
    ready.snapshotToInstall().ifPresent(outlets::installSnapshot);
    ready.snapshotsToSend().forEach(outlets::sendSnapshot);
    // 4. Apply in order, then serve the reads that wait for it.
    if (!ready.committed().isEmpty()) {
      outlets.apply(new ApplierEvent.Committed(ready.committed()));
    }
    calls.take(ready);
    // 5. Show the others how things stand now.
    boolean leader = views.show(ready, steppedAtNanos);
    ready.timing().ifPresent(timing -> deadlines.follow(timing.current().electionNanos()));
    ready.roleChange().ifPresent(change -> outlets.onRole(change, steppedAtNanos));
    if (leader) {
      leaderChanged = true;
      onLeader(view());
    }
  }

  private void send(Message message) {
    if (message instanceof Message.Heartbeat beat) {
      heartbeatDelays.sent(beat, clock.nanoTime());
    }
    outlets.send(message);
  }

  private void onLeader(ConsensusView now) {
    LOG.atInfo()
        .addKeyValue("role", now.role())
        .addKeyValue("term", now.term())
        .addKeyValue("leader", Long.toHexString(now.leader()))
        .log("Raft role or leader changed");
    outlets.onConsensus(now);
    transfers.onLeader(now.leader());
  }
}
