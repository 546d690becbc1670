package io.coxswain.server.statemachine.watch;

import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// Sends missed revisions to lagging watchers. One batch of revisions, read from the [RevisionRing]
/// or from the MVCC history, serves all watchers whose next revision is in it. Watch lane only.
///
/// The history is scanned like an elevator (C-SCAN): upwards from the end of the last batch, and
/// then again from the lowest watcher. New watchers at old revisions therefore cannot starve those
/// that are further along.
final class CatchUp {
  static final long BATCH_BYTES_MAX = 1 << 20;

  static final String DAMAGED =
      "this member's state store is damaged in the requested history; try another member";

  /// The limits of one batch. It ends with the revision that reaches a limit.
  ///
  /// @param events the event limit; an event counts once for each watcher that receives it
  private record Bounds(long bytes, int watchers, long events) {}

  private static final Bounds LARGE_BATCH = new Bounds(BATCH_BYTES_MAX, 4096, Long.MAX_VALUE);

  /// The batch limits while several users have watchers or pacing is active. They are small because
  /// new events for other users have to wait until the batch is served.
  private static final Bounds SMALL_BATCH = new Bounds(64 << 10, 64, 512);

  private final WatcherTable table;
  private final Delivery delivery;
  private final RevisionRing ring;
  private final KvReads reads;
  private final PastChanges past;
  private final LargeRevisions large;
  private final Pacing pacing;

  CatchUp(
      WatcherTable table,
      Delivery delivery,
      RevisionRing ring,
      KvReads reads,
      PastChanges past,
      LargeRevisions large,
      Pacing pacing) {
    this.large = large;
    this.pacing = pacing;
    this.table = table;
    this.delivery = delivery;
    this.ring = ring;
    this.reads = reads;
    this.past = past;
  }

  /// Serves one batch from the ring and one from the history, for the next user in round-robin
  /// order.
  ///
  /// @param currentRevision the revision up to which live watchers have been served
  /// @return whether another step should follow immediately
  boolean runStep(long currentRevision) {
    Map.Entry<Holder, Backlog> turn = table.nextBacklog().orElse(null);
    if (turn == null) {
      return false;
    }
    Backlog backlog = turn.getValue();
    pacing.runAndCharge(
        turn.getKey(),
        Work.WATCH,
        () -> {
          markSyncedIfCaughtUp(backlog, currentRevision);
          catchUpFromRing(backlog, currentRevision);
          catchUpFromHistory(backlog, currentRevision);
        });
    return !table.hasNoBacklog();
  }

  private Bounds batchLimits() {
    return table.hasMultipleUsers() || pacing.isPacing() ? SMALL_BATCH : LARGE_BATCH;
  }

  /// Cancels a watcher because a revision that it needs was compacted.
  void cancelCompacted(Watcher watcher, long compactRevision) {
    // As in etcd, the reason is empty, because the compact revision identifies the error.
    table.cancel(watcher, ring.lastRevision(), compactRevision, "");
  }

  /// Marks the watchers that need only future revisions as synced.
  private void markSyncedIfCaughtUp(Backlog backlog, long currentRevision) {
    for (Watcher watcher :
        selectWatchers(backlog.watchersFrom(currentRevision + 1), Long.MAX_VALUE, batchLimits())) {
      table.changeState(watcher, new WatcherState.Synced(watcher.state().next()));
    }
  }

  /// Serves the watchers whose next revision is still in the ring, which is the common case.
  private void catchUpFromRing(Backlog backlog, long currentRevision) {
    SortedMap<Backlog.WatcherPosition, Watcher> inRing = backlog.watchersFrom(ring.firstRevision());
    if (inRing.isEmpty()) {
      return;
    }
    Watcher first = inRing.firstEntry().getValue();
    if (first.unsentPart() != null) {
      large.sendNext(first, currentRevision);
      return;
    }
    List<SharedRevision> batch =
        ring.read(inRing.firstKey().next(), batchLimits().bytes()).stream()
            .filter(revision -> revision.revision() <= currentRevision)
            .toList();
    // The batch is empty if the ring has just evicted the revision. The watchers then catch up from
    // the MVCC history.
    if (!batch.isEmpty()) {
      deliverBatch(new RevisionBatch(batch, batch.getLast().revision()), inRing, currentRevision);
    }
  }

  private void catchUpFromHistory(Backlog backlog, long currentRevision) {
    long end = Math.min(ring.firstRevision() - 1, currentRevision);
    SortedMap<Backlog.WatcherPosition, Watcher> above = backlog.watchersFrom(backlog.scanRevision);
    if (above.isEmpty() || above.firstKey().next() > end) {
      above = backlog.watchersFrom(0);
    }
    if (above.isEmpty() || above.firstKey().next() > end) {
      return;
    }
    long from = above.firstKey().next();
    try {
      Watcher first = above.firstEntry().getValue();
      if (first.unsentPart() != null) {
        large.sendNext(first, currentRevision);
        // Move the scan past this revision, so that watchers at later revisions are served between
        // two steps of this one.
        backlog.scanRevision = from + 1;
        return;
      }
      RevisionBatch batch = readHistory(from, end);
      if (batch.through() < from) {
        large.assignChangesToWatchers(
            from, selectWatchers(above, from, LARGE_BATCH), currentRevision);
        backlog.scanRevision = from;
      } else {
        backlog.scanRevision = batch.through() + 1;
        deliverBatch(batch, above, currentRevision);
      }
    } catch (KvReads.RevisionCompacted _) {
      cancelAllCompacted(backlog, reads.compactedRevision());
    } catch (UncheckedIOException failure) {
      if (StateStore.Damaged.findIn(failure).isEmpty()) {
        throw failure;
      }
      for (Watcher watcher : selectWatchers(above, from, batchLimits())) {
        table.cancel(watcher, ring.lastRevision(), 0, DAMAGED);
      }
    }
  }

  /// Spares the watchers in the middle of a large revision, which they have pinned.
  private void cancelAllCompacted(Backlog backlog, long compactRevision) {
    for (Watcher watcher :
        selectWatchers(backlog.watchersFrom(0), compactRevision - 1, batchLimits())) {
      cancelCompacted(watcher, compactRevision);
    }
  }

  /// Reads one batch from the history. It stops before a large revision, so it is empty if revision
  /// `from` is large.
  private RevisionBatch readHistory(long from, long end) {
    List<SharedRevision> revisions = new ArrayList<>();
    try (ChangeCursor cursor = past.openCursor(from)) {
      long bytes = 0;
      long revisionBytes = 0;
      List<Change> changes = new ArrayList<>();
      while (cursor.next()) {
        Change change = cursor.change();
        long revision = change.revision().main();
        if (!changes.isEmpty() && changes.getFirst().revision().main() != revision) {
          bytes += addRevision(changes, revisions);
          changes = new ArrayList<>();
          revisionBytes = 0;
          if (bytes >= batchLimits().bytes()) {
            return new RevisionBatch(revisions, revision - 1);
          }
        }
        if (revision > end) {
          return new RevisionBatch(revisions, end);
        }
        revisionBytes += SharedRevision.bytesOf(change);
        if (large.isLarge(revisionBytes)) {
          return new RevisionBatch(revisions, revision - 1);
        }
        changes.add(change);
      }
      if (!changes.isEmpty()) {
        addRevision(changes, revisions);
      }
    }
    return new RevisionBatch(revisions, end);
  }

  private static long addRevision(List<Change> changes, List<SharedRevision> into) {
    SharedRevision shared =
        new SharedRevision(new AppliedRevision(changes.getFirst().revision().main(), changes));
    into.add(shared);
    return shared.bytes();
  }

  private void deliverBatch(
      RevisionBatch batch, SortedMap<Backlog.WatcherPosition, Watcher> from, long currentRevision) {
    List<Watcher> group = selectWatchers(from, batch.through(), batchLimits());
    WatcherGroup interests = new WatcherGroup();
    group.forEach(interests::add);
    long through = collectEvents(interests, batch);
    List<Watcher> incomplete = new ArrayList<>();
    for (Watcher watcher : group) {
      if (watcher.dropIncompleteRevision(through)) {
        if (delivery.flush(watcher, through - 1)) {
          incomplete.add(watcher);
        }
      } else if (delivery.flush(watcher, through)) {
        long next = Math.max(watcher.state().next(), through + 1);
        table.advance(watcher, next, currentRevision);
      }
    }
    batch.revisions().stream()
        .filter(revision -> revision.revision() == through)
        .forEach(last -> large.takeOver(last, incomplete));
  }

  /// Adds a batch's events to the matching watchers. Stops early if there are too many events, or
  /// their previous values are too large or unavailable.
  ///
  /// @return the last revision that was processed
  private long collectEvents(WatcherGroup interests, RevisionBatch batch) {
    long previousBytes = 0;
    long[] events = {0};
    boolean[] incomplete = {false};
    for (SharedRevision revision : batch.revisions()) {
      for (int i = 0; i < revision.size(); i++) {
        int position = i;
        interests.forEachWatcherOf(
            revision.keyAt(i),
            watcher -> {
              watcher.collectEvent(revision, position);
              events[0]++;
              incomplete[0] |= watcher.lacksPreviousValues();
            });
      }
      previousBytes += revision.previousValueBytes();
      revision.dropPreviousValues();
      if (incomplete[0]
          || previousBytes >= SharedRevision.PREVIOUS_BYTES_MAX
          || events[0] >= batchLimits().events()) {
        return revision.revision();
      }
    }
    return batch.through();
  }

  /// Returns the first watchers whose next revision is at most `through`, up to the limit for one
  /// step. Skips those in the middle of a large revision.
  private static List<Watcher> selectWatchers(
      SortedMap<Backlog.WatcherPosition, Watcher> from, long through, Bounds bounds) {
    return from.entrySet().stream()
        .takeWhile(entry -> entry.getKey().next() <= through)
        .map(entry -> entry.getValue())
        .filter(watcher -> watcher.unsentPart() == null)
        .limit(bounds.watchers())
        .toList();
  }

  /// A batch that holds all changes from its start up to revision `through`.
  private record RevisionBatch(List<SharedRevision> revisions, long through) {}
}
