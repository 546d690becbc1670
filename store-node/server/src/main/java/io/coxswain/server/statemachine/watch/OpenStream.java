package io.coxswain.server.statemachine.watch;

import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The state of one watch stream. The client's thread adds commands to a bounded inbox and
/// schedules the stream on the watch lane. All other state is confined to that lane.
final class OpenStream implements WatchStream {
  /// The maximum number of pending commands, far more than a client that reads its responses needs.
  static final int PENDING_COMMANDS_MAX = 4096;

  /// The memory of a pending command, without its keys.
  private static final int COMMAND_BYTES = 256;

  private record Pending(WatchCommand command, FairPool.Reservation reservation) {}

  /// See [WatchStream#canResume].
  private record ResumeQuery(
      ResumeRule rule, long compactedElsewhere, CompletableFuture<Boolean> result) {}

  private final long number;
  private final WatchAccount account;
  private final Holder holder;
  private final FairPool commands;
  private final WatchOutlet outlet;
  private final Consumer<OpenStream> scheduler;
  private final Ledger memory;

  // These fields are shared with the client's thread. `scheduled` ensures that the stream is in the
  // lane's queue at most once.
  private final ConcurrentLinkedQueue<Pending> inbox = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicReference<@Nullable ResumeQuery> resumeQuery = new AtomicReference<>();
  private volatile boolean closed;

  // The fields below are confined to the watch lane.
  private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
  private Set<Watcher> blocked = new LinkedHashSet<>();
  private long nextId;
  private boolean unauthorized;
  private boolean progressRequested;
  private boolean progressScheduled;
  private long progressDueNanos;

  /// The watcher whose fragments or pieces are being sent, or null. No other response may come
  /// between them.
  private @Nullable Watcher reservedFor;

  /// Cancellations of other watchers, held back while the stream is reserved. At most one per
  /// watcher.
  private final List<WatchOutlet.Notice> postponed = new ArrayList<>();

  /// @param scheduler queues the stream for the watch lane; not called again until [#clearScheduled()]
  /// @param memory accounts for the keys of pending commands
  /// @param commands bounds the pending commands of all streams
  OpenStream(
      long number,
      WatchOutlet outlet,
      Consumer<OpenStream> scheduler,
      Ledger memory,
      FairPool commands) {
    this.commands = commands;
    this.account = outlet.account();
    this.holder = account.holder();
    this.number = number;
    this.outlet = outlet;
    this.scheduler = scheduler;
    this.memory = memory;
  }

  @Override
  public void create(long watchId, WatchSpec spec) {
    submit(new WatchCommand.Create(watchId, spec));
  }

  @Override
  public void reject(String reason) {
    submit(new WatchCommand.Reject(reason));
  }

  @Override
  public void cancel(long watchId) {
    submit(new WatchCommand.Cancel(watchId));
  }

  @Override
  public void requestProgress() {
    submit(new WatchCommand.Progress());
  }

  @Override
  public CompletableFuture<Boolean> finish(ResumeRule rule, long compactedElsewhere) {
    CompletableFuture<Boolean> finished = new CompletableFuture<>();
    try {
      submit(new WatchCommand.Finish(rule, compactedElsewhere, finished));
    } catch (TooManyWatchCommands full) {
      finished.complete(false);
    }
    return finished;
  }

  @Override
  public CompletableFuture<Boolean> canResume(ResumeRule rule, long compactedElsewhere) {
    ResumeQuery query = new ResumeQuery(rule, compactedElsewhere, new CompletableFuture<>());
    if (!resumeQuery.compareAndSet(null, query)) {
      return CompletableFuture.completedFuture(false);
    }
    schedule();
    return query.result();
  }

  /// Completes a pending [#canResume], if there is one.
  void respondToResumeQuery(long compactedRevision) {
    ResumeQuery query = resumeQuery.getAndSet(null);
    if (query == null) {
      return;
    }
    long compacted = Math.max(compactedRevision, query.compactedElsewhere());
    boolean safe = !closed;
    for (Watcher watcher : watchers.values()) {
      safe &= watcher.resumePoint().isSafe(query.rule(), compacted);
    }
    query.result().complete(safe);
  }

  @Override
  public void onReady() {
    schedule();
  }

  @Override
  public void close() {
    closed = true;
    schedule();
  }

  private void submit(WatchCommand command) {
    FairPool.Reservation reservation = commands.newReservation(holder, outlet::abort);
    if (waiting.incrementAndGet() > PENDING_COMMANDS_MAX
        || !reservation.tryResize((long) COMMAND_BYTES + command.bytes())) {
      waiting.decrementAndGet();
      throw new TooManyWatchCommands();
    }
    memory.reserve(Share.REQUESTS, command.bytes());
    inbox.add(new Pending(command, reservation));
    schedule();
  }

  private void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      scheduler.accept(this);
    }
  }

  /// Called when the lane starts to process the stream, so that a later command schedules it again.
  void clearScheduled() {
    scheduled.set(false);
  }

  Optional<WatchCommand> pollCommand() {
    Optional<Pending> pending = Optional.ofNullable(inbox.poll());
    pending.ifPresent(one -> {
      waiting.decrementAndGet();
      memory.release(Share.REQUESTS, one.command().bytes());
      one.reservation().release();
    });
    return pending.map(Pending::command);
  }

  boolean isClosed() {
    return closed;
  }

  /// Whether the stream can send a response: the outlet is ready, the call is not ending, and no
  /// fragmented response is in progress.
  boolean isReady() {
    return reservedFor == null && !unauthorized && isOutletReady();
  }

  boolean isReadyFor(Watcher watcher) {
    return (reservedFor == null || reservedFor.equals(watcher)) && isOutletReady();
  }

  boolean isOutletReady() {
    return outlet.isReady();
  }

  void send(WatchOutlet.Notice notice) {
    if (reservedFor == null || reservedFor.id() == notice.watchId()) {
      outlet.send(notice);
    } else {
      postponed.add(notice);
    }
  }

  /// Reserves the stream for one watcher until [#releaseReservation] is called.
  void reserveFor(Watcher watcher) {
    reservedFor = watcher;
  }

  boolean isReservedFor(Watcher watcher) {
    return watcher.equals(reservedFor);
  }

  /// Ends the watcher's reservation of the stream, if it has one, and sends the postponed
  /// responses.
  void releaseReservation(Watcher watcher) {
    if (isReservedFor(watcher)) {
      reservedFor = null;
      postponed.forEach(outlet::send);
      postponed.clear();
      schedule();
    }
  }

  void visitWatchers(WatchHub.Visitor visitor) {
    String client = outlet.clientAddress();
    for (Watcher watcher : watchers.values()) {
      visitor.visitWatcher(
          client, watcher.spec().key(), !(watcher.state() instanceof WatcherState.Synced));
    }
  }

  long unreadNanos() {
    return outlet.unreadNanos();
  }

  boolean joinsFragments() {
    return outlet.joinsFragments();
  }

  Optional<WatchOutlet.PiecewiseResponse> newPiecewiseResponse(long watchId, long revision) {
    return outlet.newPiecewiseResponse(watchId, revision);
  }

  long unreadBytes() {
    return outlet.unreadBytes();
  }

  WatchAccount account() {
    return account;
  }

  Holder holder() {
    return holder;
  }

  void abort() {
    outlet.abort();
  }

  boolean mayRead(WatchSpec spec) {
    return outlet.mayRead(spec);
  }

  /// Returns how the client resumes, or empty if that is unknown or it is in the middle of a
  /// fragmented response, with which it would join a progress notification.
  Optional<ResumeRule> ruleForLastNotifications() {
    return reservedFor == null ? outlet.resumeRule() : Optional.empty();
  }

  /// Ends the call, and accepts no more commands. The stream stays on the lane until the call is
  /// closed, so that it can still be aborted if its client does not read.
  void endUnauthorized() {
    unauthorized = true;
    outlet.endUnauthorized();
  }

  long serialNumber() {
    return number;
  }

  Map<Long, Watcher> watchers() {
    return watchers;
  }

  Set<Watcher> blockedWatchers() {
    return blocked;
  }

  List<Watcher> drainBlockedWatchers() {
    List<Watcher> taken = new ArrayList<>(blocked);
    blocked = new LinkedHashSet<>();
    return taken;
  }

  /// Returns the next unused watch ID. As in etcd, IDs count up from 0.
  long allocateWatchId() {
    while (watchers.containsKey(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  /// Whether the client has ever requested progress on this stream, and so expects responses
  /// without events.
  boolean hasRequestedProgress() {
    return progressRequested;
  }

  void markProgressRequested() {
    progressRequested = true;
  }

  boolean hasProgressScheduled() {
    return progressScheduled;
  }

  void setProgressScheduled(boolean scheduled) {
    progressScheduled = scheduled;
  }

  long progressDueNanos() {
    return progressDueNanos;
  }

  void setProgressDueNanos(long nanos) {
    progressDueNanos = nanos;
  }
}
