package io.coxswain.server.statemachine.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Delivers a revision that is too large for memory directly from the MVCC history. Confined to the
/// watch lane.
///
/// One scan finds each watcher's part of the revision: the changes that match the watcher. A part
/// that fits in memory is sent whole. A larger part is sent in fragments, each loaded when the
/// client has read the previous one.
///
/// Fragments are not safe for a client that does not reassemble them: if it reconnected between two
/// fragments, it would skip the rest of the revision. Such a client's watcher is instead cancelled
/// as compacted, which tells the client to read its keys again.
final class LargeRevisions {
  /// The changes of a large revision that a watcher has not been sent.
  ///
  /// @param first the sub-revision of the first unsent change
  /// @param last the sub-revision of the last change
  /// @param bytes the memory that the watcher's whole part would take
  record Part(long first, long last, long bytes) {}

  private final WatcherTable table;
  private final Delivery delivery;
  private final PastChanges past;
  private final long wholeBytesMax;
  private final long fragmentBytesMax;

  LargeRevisions(
      WatcherTable table,
      Delivery delivery,
      PastChanges past,
      long wholeBytesMax,
      long fragmentBytesMax) {
    this.table = table;
    this.delivery = delivery;
    this.past = past;
    this.wholeBytesMax = wholeBytesMax;
    this.fragmentBytesMax = fragmentBytesMax;
  }

  /// Whether changes of this total size, measured by [SharedRevision#bytesOf], are too large to
  /// hold in memory at once.
  boolean isLarge(long bytes) {
    return bytes > wholeBytesMax;
  }

  /// Finds each watcher's part of `revision`. Watchers without a matching change advance past it.
  ///
  /// @param currentRevision the revision up to which live watchers have been served
  void assignChangesToWatchers(long revision, List<Watcher> watchers, long currentRevision) {
    WatcherGroup interests = new WatcherGroup();
    watchers.forEach(interests::add);
    Map<Watcher, Part> parts = new HashMap<>();
    try (ChangeCursor cursor = past.openCursor(revision)) {
      while (cursor.next() && cursor.change().revision().main() == revision) {
        Change change = cursor.change();
        long position = change.revision().sub();
        Part one = new Part(position, position, SharedRevision.bytesOf(change));
        interests.forEachWatcherOf(
            change.keyValue().getKey(),
            watcher -> {
              if (watcher.passesFilters(change.isDelete())) {
                parts.merge(watcher, one, LargeRevisions::mergeParts);
              }
            });
      }
    }
    for (Watcher watcher : watchers) {
      watcher.setUnsentPart(parts.get(watcher));
      if (watcher.unsentPart() == null) {
        table.advance(watcher, revision + 1, currentRevision);
      }
    }
  }

  private static Part mergeParts(Part earlier, Part later) {
    return new Part(earlier.first(), later.last(), earlier.bytes() + later.bytes());
  }

  /// Sends a watcher the next response with its events of a large revision, or blocks the watcher
  /// if its stream is not ready.
  void sendNextResponse(Watcher watcher, long currentRevision) {
    long revision = watcher.state().next();
    if (!delivery.canSendTo(watcher)) {
      table.changeState(watcher, new WatcherState.Blocked(revision));
      return;
    }
    Part part = Objects.requireNonNull(watcher.unsentPart());
    if (isLarge(part.bytes()) && !watcher.spec().fragment() && !watcher.stream().joinsFragments()) {
      table.remove(watcher);
      watcher.stream()
          .send(
              new WatchOutlet.Notice.Cancelled(
                  watcher.id(), currentRevision, revision + 1, tooLargeMessage(revision)));
      return;
    }
    boolean whole = !watcher.spec().fragment() && !isLarge(part.bytes());
    long bytesLeft = whole ? Long.MAX_VALUE : fragmentBytesMax;
    List<Event> events = new ArrayList<>();
    long previousBytes = 0;
    Part remaining = null;
    try (ChangeCursor cursor = past.openCursor(revision)) {
      for (boolean more = cursor.skipTo(revision, part.first());
          more && isInPart(cursor.change(), revision, part);
          more = cursor.next()) {
        Change change = cursor.change();
        if (!watcher.passesFilters(change.isDelete())
            || !watcher.keyRange().contains(change.keyValue().getKey())) {
          continue;
        }
        Event event =
            change.toEvent(
                watcher.spec().prevKv() && previousBytes < SharedRevision.PREVIOUS_BYTES_MAX);
        previousBytes += event.getPrevKv().getSerializedSize();
        bytesLeft -= event.getSerializedSize() + SharedRevision.OVERHEAD_BYTES;
        if (bytesLeft < 0 && !events.isEmpty()) {
          remaining = new Part(change.revision().sub(), part.last(), part.bytes());
          break;
        }
        events.add(event);
      }
    }
    watcher.setUnsentPart(remaining);
    delivery.sendPart(watcher, revision, events, remaining != null);
    if (remaining == null) {
      table.advance(watcher, revision + 1, currentRevision);
    }
  }

  private static boolean isInPart(Change change, long revision, Part part) {
    return change.revision().main() == revision && change.revision().sub() <= part.last();
  }

  private static String tooLargeMessage(long revision) {
    return ("the events of revision %d are too large for one response; read the keys again, or"
            + " create the watch with fragment set and join the fragments")
        .formatted(revision);
  }
}
