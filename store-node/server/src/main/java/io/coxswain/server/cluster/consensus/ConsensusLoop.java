package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Entry;
import io.coxswain.raft.Input;
import io.coxswain.raft.Message;
import io.coxswain.raft.RaftNode;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Ready;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.state.ApplierEvent;
import io.coxswain.server.cluster.timing.Deadlines;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The consensus lane, and the only caller of the [RaftNode]. It never blocks, does disk I/O or
/// runs a client's code. It passes the core's output to the other lanes.
///
/// - [ClientRequests] submits client requests and matches the results to them.
/// - [DeferredMessages] holds messages until the WAL is synced.
/// - [ElectionTimerGuard] delays timers that expired during a process pause.
/// - [LeaderTransfers] tracks the callers that wait for a leader transfer.
/// - [ConsensusViews] publishes the Raft state to other threads.
public final class ConsensusLoop implements Lane<ConsensusEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(ConsensusLoop.class);

  /// How often pending calls are checked for timeouts.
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
  private boolean appendsAllowed = true;

  /// Receives the output of the Raft core.
  public interface Outlets {
    /// Queues a Ready's entries and hard state for the WAL writer, which responds with
    /// [ConsensusEvent.Persisted].
    void persist(Ready ready);

    /// Whether an fsync of the WAL is overdue. Its end causes a [ConsensusEvent.Persisted].
    boolean isDiskOverdue();

    /// Whether the disk has space for a leader's entries of this size, which then count as written.
    boolean admitEntries(long bytes);

    /// Whether the disk has space for this member to process proposals in its role.
    boolean acceptsProposals(boolean leads);

    /// Queues a read of entries that are only on disk. The WAL writer responds with
    /// [Input.EntriesRead].
    void readLog(Ready.LogRead read);

    /// Queues a message; it may be lost.
    void send(Message message);

    /// Whether the link that carries proposals to the member is up.
    boolean canForwardTo(long member);

    /// Queues an event for the applier, preserving order.
    void apply(ApplierEvent event);

    /// Asks the transport to read the peers' sockets and then send [ConsensusEvent.PeersRead].
    void readPeerSockets();

    /// Starts sending a snapshot to a member that needs one.
    void sendSnapshot(Ready.SnapshotRequest request);

    /// Starts replacing the state with a snapshot whose files have been received.
    void installSnapshot(SnapshotMeta meta);

    /// Reports that this member's log lacks an entry that it acknowledged to the leader. The member
    /// must stop.
    void onLostEntry(long leader, long index);

    /// Called when the term or the leader changes.
    void onLeaderOrTermChange(ConsensusView view);

    /// Reports the size of the log entries that are in memory.
    void onLogMemoryUsage(long bytes);

    /// Called after the core has processed an external input, such as a message or a link failure.
    void onInput(Input input, long nowNanos);

    /// Called when the role, the term or the leader changes.
    void onRoleChange(Ready.RoleChange change, long nowNanos);

    /// Called when this member has applied the first entry of `term`.
    void onTermApplied(long term, long nowNanos);

    /// Reports the time since the leader last had contact with a quorum. Called only on the leader,
    /// with the values before and after each heartbeat response.
    void onQuorumContactGap(long nanos);
  }

  /// @param views publishes the Raft state; must be created from the current status of `raft`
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
    deadlines.setElectionTimeout(views.view().electionNanos());
    this.calls =
        new ClientRequests(
            this::step,
            outlets::apply,
            outlets::isDiskOverdue,
            () -> !outlets.acceptsProposals(views.isLeader()),
            pending,
            new ReadIndexBatches(ids::next));
    this.deferred = new DeferredMessages(outlets::send);
    this.timerGuard = new ElectionTimerGuard(outlets::readPeerSockets);
    this.steppedAtNanos = clock.nanoTime();
    this.sweepAtNanos = steppedAtNanos + SWEEP_NANOS;
  }

  /// The latest published Raft state. Thread-safe.
  public ConsensusView view() {
    return views.view();
  }

  /// See [ConsensusView#isLeaderlessFor]. Thread-safe.
  public boolean isLeaderlessFor(int timeouts) {
    return view().isLeaderlessFor(timeouts, clock.nanoTime());
  }

  /// Whether this member is the leader. Thread-safe.
  public boolean isLeader() {
    return views.isLeader();
  }

  /// The number of leader changes seen since startup. Thread-safe.
  public long leaderChanges() {
    return views.leaderChanges();
  }

  /// The number of linearizable reads that have failed since startup. Thread-safe.
  public long failedReads() {
    return calls.failedReads();
  }

  /// The number of ReadIndex rounds since startup that exceeded the slow-read threshold.
  /// Thread-safe.
  public long slowReadRounds() {
    return calls.slowReadRounds();
  }

  /// The number of heartbeats sent late since startup. Thread-safe.
  public long lateHeartbeats() {
    return heartbeatDelays.lateCount();
  }

  @Override
  public void on(ConsensusEvent event) {
    switch (event) {
      case ConsensusEvent.Feed(Input input) -> handleInput(input);
      case ConsensusEvent.OfferSnapshot offer -> offerSnapshot(offer);
      case ConsensusEvent.Persisted(long sequence) -> {
        step(new Input.Persisted(sequence));
        deferred.releaseUpTo(sequence);
      }
      case ConsensusEvent.PeersRead() -> {
        // Only a leader, or a member without one, ends the timer's delay here. A follower that has
        // a leader delays its election for as long as ElectionTimerGuard allows, because a leader
        // on the same host was paused too and needs that time to send its next heartbeat.
        if (isLeader() || view().leader() == 0) {
          timerGuard.onPeerSocketsRead();
        }
      }
      case ConsensusEvent.TermApplied(long term) -> {
        outlets.onTermApplied(term, clock.nanoTime());
        calls.retryLostProposals(term);
      }
      case ConsensusEvent.Propose request -> calls.add(request);
      case ConsensusEvent.ProposeAsLeader(long term, var payloads) ->
          calls.proposeAsLeader(raft.status(), term, payloads);
      case ConsensusEvent.CommitAsLeader request -> calls.commitAsLeader(raft.status(), request);
      case ConsensusEvent.ProposeChange proposal -> calls.proposeChange(raft.status(), proposal);
      case ConsensusEvent.Read read -> calls.add(read);
      case ConsensusEvent.Removed() -> calls.failPendingAfterRemoval(clock.nanoTime());
      case ConsensusEvent.Transfer(long target, CompletableFuture<Void> done) -> {
        if (transfers.begin(raft.status(), target, done, clock.nanoTime())) {
          step(new Input.TransferLeadership(target));
        }
      }
      case ConsensusEvent.Describe(CompletableFuture<RaftStatus> result) ->
          result.complete(raft.status());
    }
  }

  @Override
  public void endOfTurn() {
    do {
      leaderChanged = false;
      if (view().leader() != 0) {
        calls.submitQueued(clock.nanoTime(), isLeader() || outlets.canForwardTo(view().leader()));
      }
      while (raft.hasReady()) {
        processReady(raft.takeReady());
      }
    } while (leaderChanged);
    outlets.onLogMemoryUsage(raft.logBytesInMemory());
  }

  /// Returns true, so that the thread that posts an event also runs this lane. A proposal then
  /// reaches the WAL, and a persisted entry the applier, without a context switch.
  @Override
  public boolean runsOnCallerThread() {
    return true;
  }

  @Override
  public long nextDeadlineNanos() {
    timerGuard.setDeadline(raft.nextDeadlineNanos(), steppedAtNanos);
    long coreDeadline = timerGuard.nextCheckNanos();
    return coreDeadline == Long.MAX_VALUE || coreDeadline - sweepAtNanos > 0
        ? sweepAtNanos
        : coreDeadline;
  }

  /// Ticks the Raft core if its timer is due, and fails calls that have timed out. The timer's
  /// deadline was stored in `timerGuard` by the preceding call of [#nextDeadlineNanos()].
  @Override
  public void onDeadline() {
    long now = clock.nanoTime();
    if (timerGuard.shouldFire(now)) {
      step(new Input.Tick());
    }
    if (now - sweepAtNanos >= 0) {
      sweepAtNanos = now + SWEEP_NANOS;
      long oldest = now - deadlines.requestTimeout().toNanos();
      calls.expire(view(), oldest);
      calls.countSlowReads(now, deadlines.slowReadThreshold().toNanos());
      transfers.expire(oldest);
    }
  }

  private void offerSnapshot(ConsensusEvent.OfferSnapshot offer) {
    boolean busy = raft.status().installingSnapshot();
    handleInput(new Input.Receive(offer.message()));
    if (busy || !raft.status().installingSnapshot()) {
      outlets.apply(new ApplierEvent.Declined(offer.discard()));
    }
  }

  private void handleInput(Input input) {
    if (input instanceof Input.Receive(Message.Append append)
        && outlets.admitEntries(Entry.sizeBytesOf(append.entries())) != appendsAllowed) {
      appendsAllowed = !appendsAllowed;
      step(new Input.AllowAppends(appendsAllowed));
    }
    if (input instanceof Input.Receive(Message.ProposeForward _)
        && !outlets.acceptsProposals(true)) {
      return; // The follower proposes it again after a leader change.
    }
    boolean isHeartbeatReply =
        isLeader() && input instanceof Input.Receive(Message.HeartbeatReply _);
    long gapBefore = isHeartbeatReply ? raft.quorumContactGapNanos() : 0;
    long stepBefore = steppedAtNanos;
    step(input);
    if (raft.lostEntryIndex() > 0 && input instanceof Input.Receive(Message.Heartbeat heartbeat)) {
      outlets.onLostEntry(heartbeat.from(), raft.lostEntryIndex());
    }
    outlets.onInput(input, steppedAtNanos);
    if (isHeartbeatReply && !raft.isOnlyVoter()) {
      // `gapBefore` was measured at the Raft core's previous input, so add the time since then.
      outlets.onQuorumContactGap(gapBefore + steppedAtNanos - stepBefore);
      outlets.onQuorumContactGap(raft.quorumContactGapNanos());
    }
    if (input instanceof Input.SnapshotInstalled) {
      calls.failInFlightAfterSnapshot();
    }
  }

  private void step(Input input) {
    steppedAtNanos = clock.nanoTime();
    raft.step(input, steppedAtNanos);
  }

  private void processReady(Ready ready) {
    // 1. Send the messages that need not wait for the disk: heartbeats, and a leader's appends,
    // which go out in parallel with its own write (thesis 10.2.1).
    ready.messagesNow().forEach(this::send);
    // 2. Write to the WAL. Messages that depend on the write wait for Persisted.
    if (ready.needsPersist()) {
      outlets.persist(ready);
    }
    ready.logReads().forEach(outlets::readLog);
    deferred.hold(ready);
    // 3. Install and send snapshots.
    ready.snapshotToInstall().ifPresent(outlets::installSnapshot);
    ready.snapshotsToSend().forEach(outlets::sendSnapshot);
    // 4. Apply committed entries in order, then serve the reads that wait for them.
    if (!ready.committed().isEmpty()) {
      outlets.apply(new ApplierEvent.Committed(ready.committed()));
    }
    calls.onReady(ready);
    // 5. Publish the new state to other threads.
    boolean leaderOrTermChanged = views.publish(ready, steppedAtNanos);
    ready
        .timing()
        .ifPresent(timing -> deadlines.setElectionTimeout(timing.current().electionNanos()));
    ready.roleChange().ifPresent(change -> outlets.onRoleChange(change, steppedAtNanos));
    if (leaderOrTermChanged) {
      leaderChanged = true;
      onLeaderChange(view());
    }
  }

  private void send(Message message) {
    if (message instanceof Message.Heartbeat heartbeat) {
      heartbeatDelays.recordSent(heartbeat, clock.nanoTime());
    }
    outlets.send(message);
  }

  private void onLeaderChange(ConsensusView view) {
    LOG.atInfo()
        .addKeyValue("role", view.role())
        .addKeyValue("term", view.term())
        .addKeyValue("leader", Long.toHexString(view.leader()))
        .log("Raft role or leader changed");
    outlets.onLeaderOrTermChange(view);
    transfers.onLeaderChange(view.leader());
  }
}
