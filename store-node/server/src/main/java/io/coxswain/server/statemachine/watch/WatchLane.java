package io.coxswain.server.statemachine.watch;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import io.coxswain.server.storage.mvcc.KvReads;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// The lane that delivers changes to watchers. The applier appends revisions to the ring, and
/// client threads queue commands on their streams. Both then wake the lane. The mailbox carries
/// only wakeups, so a full mailbox loses nothing.
///
/// Each turn sends new revisions to synced watchers, processes the scheduled streams, runs one
/// catch-up step, and sends progress notifications. This order keeps a progress notification from
/// overtaking an event.
///
/// No watcher is sent a revision above [#deliveredRevision]. After a change of users or roles, the
/// lane authorizes all watchers again before it raises that revision.
public final class WatchLane implements Lane<WatchLane.Wake>, WatchHub, WatchFeed {

  /// The lane's only event, which makes it check for work.
  public enum Wake {
    WAKE
  }

  /// The lane's limits and intervals.
  ///
  /// @param ringBytesMax bytes of recent revisions kept in memory
  /// @param fragmentBytesMax larger responses are split for watchers that allow fragments
  /// @param progressIntervalNanos the interval between progress notifications to an idle watcher;
  ///     up to a tenth is added per stream to spread them out
  public record Settings(long ringBytesMax, long fragmentBytesMax, long progressIntervalNanos) {
    public Settings {
      if (ringBytesMax < 1 || fragmentBytesMax < 1 || progressIntervalNanos < 1) {
        throw new IllegalArgumentException(
            "watch settings must be >= 1, were %d, %d, %d"
                .formatted(ringBytesMax, fragmentBytesMax, progressIntervalNanos));
      }
    }
  }

  /// Stream and watcher counts for metrics.
  ///
  /// @param streams open streams
  /// @param watchers all watchers
  /// @param synced watchers that receive live events
  public record Counts(int streams, int watchers, int synced) {}

  private static final int STREAMS_PER_TURN = 256;

  /// The most commands processed from one stream in one turn.
  private static final int COMMANDS_PER_STREAM = 64;

  /// Bytes of new revisions served in one turn.
  private static final long LIVE_BYTES_PER_TURN = 1 << 20;

  /// The most responses with new events that one user is sent per turn, while several users have
  /// watchers. Watchers over the limit switch to catching up, which sends several revisions per
  /// response.
  private static final int SHARED_RESPONSES_PER_TURN = 128;

  /// The estimated CPU time of sending a response with new events. Most of it is spent on the
  /// client's event loop.
  private static final long RESPONSE_NANOS = 10_000;

  private final Mailbox<Wake> mailbox;
  private final Pacing pacing;
  private final Clock clock;
  private final RevisionRing ring;
  private final KvReads reads;
  private final Ledger memory;
  private final FairPool commands;
  private final WatcherTable table;
  private final SendBudget budget;
  private final Delivery delivery;
  private final LargeRevisions large;
  private final CatchUp catchUp;
  private final ProgressNotices progress;
  private final NewestKeys newestKeys;
  private final Set<OpenStream> streams = new LinkedHashSet<>();
  private final AtomicBoolean woken = new AtomicBoolean();
  private final AtomicBoolean authChanged = new AtomicBoolean();
  private final ConcurrentLinkedQueue<OpenStream> scheduledStreams = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Runnable> visits = new ConcurrentLinkedQueue<>();
  private final AtomicLong numbers = new AtomicLong();
  private volatile Counts counts = new Counts(0, 0, 0);

  /// The revision up to which synced watchers have been served.
  private long deliveredRevision;

  /// The time to retry the catch-up that pacing has delayed; `Long.MAX_VALUE` if there is none.
  private long retryNanos = Long.MAX_VALUE;

  /// @param memory bounds the responses that clients have not read
  public WatchLane(
      Mailbox<Wake> mailbox,
      Settings settings,
      KvReads reads,
      PastChanges past,
      Clock clock,
      Ledger memory,
      Pacing pacing) {
    this.pacing = pacing;
    this.clock = clock;
    this.mailbox = mailbox;
    this.reads = reads;
    this.deliveredRevision = reads.currentRevision();
    this.ring = new RevisionRing(settings.ringBytesMax(), deliveredRevision);
    this.memory = memory;
    this.commands = new FairPool(() -> memory.bytesMax(Share.REQUESTS) / 3);
    this.table = new WatcherTable(memory, pacing);
    this.budget = new SendBudget(memory, clock, streams);
    this.delivery = new Delivery(table, budget, settings.fragmentBytesMax());
    // Set the threshold for a large revision to at least twice the fragment size, so that the
    // values of a single request never make a revision large.
    long wholeBytesMax = Math.max(memory.plan().watchBytes(), 2 * settings.fragmentBytesMax());
    var limits = new LargeRevisions.Limits(wholeBytesMax, settings.fragmentBytesMax());
    this.large = new LargeRevisions(table, delivery, past, reads, clock, limits);
    this.catchUp = new CatchUp(table, delivery, ring, reads, past, large, pacing);
    this.progress = new ProgressNotices(clock, settings.progressIntervalNanos());
    this.newestKeys = new NewestKeys(ring, past);
  }

  @Override
  public WatchStream open(WatchOutlet outlet) {
    return new OpenStream(numbers.incrementAndGet(), outlet, this::schedule, memory, commands);
  }

  @Override
  public CompletableFuture<Void> visitWatchers(Visitor visitor) {
    return CompletableFuture.runAsync(
        () -> streams.forEach(stream -> stream.visitWatchers(visitor)),
        visit -> {
          visits.add(visit);
          wake();
        });
  }

  @Override
  public void onApplied(List<AppliedRevision> revisions) {
    revisions.forEach(ring::append);
    if (counts.streams() > 0) {
      // Wake the lane only if a stream is open. A stream that opens concurrently misses nothing: it
      // wakes the lane itself, and the lane rechecks the ring after updating `counts`.
      wake();
    }
  }

  @Override
  public void restartAt(long revision) {
    ring.restart(revision);
    wake();
  }

  @Override
  public void onAuthChanged() {
    authChanged.set(true);
    wake();
  }

  /// Returns the memory used by the ring of recent revisions. Thread-safe.
  public long ringBytes() {
    return ring.bytes();
  }

  /// Returns the total number of events sent. Thread-safe.
  public long sentEventCount() {
    return delivery.sentEventCount();
  }

  /// Counts as of the end of the last turn. Thread-safe.
  public Counts counts() {
    return counts;
  }

  @Override
  public void on(Wake event) {
    woken.set(false);
    boolean more = deliverToSyncedWatchers();
    more |= processStreams();
    more |= catchUp.runStep(deliveredRevision);
    progress.respondToProgressRequests(deliveredRevision);
    budget.admitWaitingStreams().forEach(OpenStream::onReady);
    for (Runnable visit = visits.poll(); visit != null; visit = visits.poll()) {
      visit.run();
    }
    counts = new Counts(streams.size(), table.watcherCount(), table.syncedWatchers().size());
    retryNanos =
        more || table.hasNoBacklog() ? Long.MAX_VALUE : clock.nanoTime() + Pacing.RETRY_NANOS;
    if (more || deliveredRevision < ring.lastRevision()) {
      wake();
    }
  }

  @Override
  public long nextDeadlineNanos() {
    return earlierDeadline(
        earlierDeadline(retryNanos, large.nextDueNanos()),
        earlierDeadline(progress.nextDueNanos(), budget.nextDueNanos()));
  }

  private static long earlierDeadline(long one, long other) {
    return one == Long.MAX_VALUE || (other != Long.MAX_VALUE && other - one < 0) ? other : one;
  }

  @Override
  public void onDeadline() {
    if (retryNanos != Long.MAX_VALUE) {
      retryNanos = Long.MAX_VALUE;
      wake();
    }
    progress.sendDueNotifications(deliveredRevision);
    budget.abortStalledStreams();
    large.abortStalledStreams();
    budget.admitWaitingStreams().forEach(OpenStream::onReady);
  }

  private void schedule(OpenStream stream) {
    scheduledStreams.add(stream);
    wake();
  }

  private void wake() {
    if (woken.compareAndSet(false, true) && !mailbox.offer(Wake.WAKE)) {
      // The wakeup can be dropped: the lane is stopping, or its mailbox is already full of wakeups.
      woken.set(false);
    }
  }

  private boolean deliverToSyncedWatchers() {
    if (deliveredRevision + 1 < ring.firstRevision()) {
      long newest = ring.lastRevision();
      endUnauthorizedStreams();
      table.markAllCatchingUp(streams, deliveredRevision + 1);
      deliveredRevision = newest;
      return false;
    }

    List<SharedRevision> revisions = ring.read(deliveredRevision + 1, LIVE_BYTES_PER_TURN);
    endUnauthorizedStreams();
    Multiset<Holder> responses = HashMultiset.create();
    for (SharedRevision revision : revisions) {
      deliver(revision, responses);
      deliveredRevision = revision.revision();
    }
    return deliveredRevision < ring.lastRevision();
  }

  /// Call it after reading from the ring, so that it sees every change that precedes what was read.
  private void endUnauthorizedStreams() {
    if (!authChanged.getAndSet(false)) {
      return;
    }
    for (OpenStream stream : streams) {
      if (!stream.watchers().values().stream().allMatch(one -> stream.mayRead(one.spec()))) {
        endUnauthorized(stream);
      }
    }
  }

  /// Ends the whole stream, because Go's client closes a cancelled watcher without an error. The
  /// client resumes the watchers that it may still read.
  private void endUnauthorized(OpenStream stream) {
    stream
        .ruleForLastNotifications()
        .ifPresent(rule ->
            ProgressNotices.prepareForcedResume(
                stream, rule, deliveredRevision, reads.compactedRevision()));
    stream.endUnauthorized();
    List.copyOf(stream.watchers().values()).forEach(table::remove);
  }

  private void deliver(SharedRevision revision, Multiset<Holder> responses) {
    List<Watcher> interested = new ArrayList<>();
    for (int i = 0; i < revision.size(); i++) {
      int position = i;
      table
          .syncedWatchers()
          .forEachWatcherOf(
              revision.keyAt(i),
              watcher -> {
                if (watcher.collectEvent(revision, position)) {
                  interested.add(watcher);
                }
              });
    }
    boolean shared = table.hasMultipleUsers();
    List<Watcher> incomplete = new ArrayList<>();
    for (Watcher watcher : interested) {
      Holder holder = watcher.stream().holder();
      if (watcher.dropIncompleteRevision(revision.revision())) {
        incomplete.add(watcher);
      } else if ((shared && responses.add(holder, 1) >= SHARED_RESPONSES_PER_TURN)
          || pacing.mustWait(holder, Work.WATCH)) {
        watcher.dropPendingEvents();
        table.changeState(watcher, new WatcherState.CatchingUp(revision.revision()));
      } else {
        delivery.flush(watcher, revision.revision());
        pacing.charge(holder, Work.WATCH, RESPONSE_NANOS);
      }
    }
    revision.dropPreviousValues();
    large.takeOver(revision, incomplete);
  }

  private boolean processStreams() {
    for (int i = 0; i < STREAMS_PER_TURN; i++) {
      OpenStream stream = scheduledStreams.poll();
      if (stream == null) {
        return false;
      }
      stream.clearScheduled();
      processStream(stream);
    }
    return !scheduledStreams.isEmpty();
  }

  private void processStream(OpenStream stream) {
    stream.respondToResumeQuery(reads.compactedRevision());
    if (stream.isClosed()) {
      List.copyOf(stream.watchers().values()).forEach(table::remove);
      while (stream.pollCommand().isPresent()) {
        // Discard the pending commands, which releases their memory.
      }
      progress.removeStream(stream);
      budget.removeStream(stream);
      streams.remove(stream);
      return;
    }
    streams.add(stream);
    if (stream.isOutletReady()) {
      table.unblock(stream);
    }
    for (int i = 0; i < COMMANDS_PER_STREAM; i++) {
      if (!stream.isReady() || !budget.tryAdmitResponses(stream)) {
        return; // The commands wait until the client reads or memory is free.
      }
      Optional<WatchCommand> command = stream.pollCommand();
      if (command.isEmpty()) {
        return;
      }
      execute(stream, command.get());
    }
    stream.onReady(); // More commands may be pending, so schedule the stream again.
  }

  private void execute(OpenStream stream, WatchCommand command) {
    switch (command) {
      case WatchCommand.Create(long watchId, WatchStream.WatchSpec spec) ->
          createWatcher(stream, watchId, spec);
      case WatchCommand.Reject(String reason) -> rejectCreate(stream, ring.lastRevision(), reason);
      case WatchCommand.Cancel(long watchId) -> cancelWatcher(stream, watchId, "");
      case WatchCommand.Progress _ -> progress.requestProgress(stream);
      case WatchCommand.Finish(var rule, long compactedElsewhere, var closed) -> {
        long compacted = Math.max(compactedElsewhere, reads.compactedRevision());
        if (ProgressNotices.tryPrepareResume(stream, rule, deliveredRevision, compacted)) {
          stream.close();
          // Remove the watchers at once, so that no event follows the final notification.
          processStream(stream);
        }
        closed.complete(stream.isClosed());
      }
    }
  }

  private void createWatcher(OpenStream stream, long wantedId, WatchStream.WatchSpec spec) {
    long now = ring.lastRevision();
    if (!stream.mayRead(spec)) {
      endUnauthorized(stream); // The permission was lost while the command waited.
    } else if (KeyRange.of(spec.key(), spec.rangeEnd()).isEmpty()) {
      rejectCreate(stream, now, "mvcc: watcher range is empty");
    } else if (wantedId != 0 && stream.watchers().containsKey(wantedId)) {
      rejectCreate(stream, now, "mvcc: duplicate watch ID provided on the WatchStream");
    } else {
      addWatcher(stream, wantedId, spec, now);
    }
  }

  private void addWatcher(OpenStream stream, long wantedId, WatchStream.WatchSpec spec, long now) {
    long id = wantedId == 0 ? stream.allocateWatchId() : wantedId;
    long next = spec.startRevision() > 0 ? spec.startRevision() : now + 1;
    WatcherState state =
        next > deliveredRevision
            ? new WatcherState.Synced(next)
            : new WatcherState.CatchingUp(next);
    ResumePoint resumePoint =
        spec.startRevision() > 0
            ? ResumePoint.forStartRevision(spec.startRevision())
            : ResumePoint.forCreationAt(
                now, newestKeys.mayOverlap(now, KeyRange.of(spec.key(), spec.rangeEnd())));
    long compacted = reads.compactedRevision();
    Watcher watcher =
        new Watcher(id, numbers.incrementAndGet(), stream, spec, state, resumePoint, compacted);
    Optional<String> rejection =
        table.tryAdd(watcher, () -> cancelWatcher(stream, id, WireError.TOO_MANY_REQUESTS.text()));
    if (rejection.isPresent()) {
      rejectCreate(stream, now, rejection.get());
      return;
    }
    progress.onWatcherAdded(watcher);
    stream.send(new WatchOutlet.Notice.Created(id, now));
    if (next < compacted) {
      catchUp.cancelCompacted(watcher, compacted);
    }
  }

  private static void rejectCreate(OpenStream stream, long revision, String reason) {
    stream.send(
        new WatchOutlet.Notice.Cancelled(
            WatchOutlet.Notice.Cancelled.REFUSED, revision, 0, reason));
  }

  private void cancelWatcher(OpenStream stream, long watchId, String reason) {
    Watcher watcher = stream.watchers().get(watchId);
    if (watcher != null) {
      table.cancel(watcher, ring.lastRevision(), 0, reason);
    }
  }
}
