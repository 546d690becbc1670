package io.coxswain.server.statemachine.watch;

import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers a revision to one watcher at a time, if its changes or its previous values (`prev_kv`)
/// are too large to share in memory. Confined to the watch lane.
///
/// One scan finds each watcher's part of the revision: the changes that match the watcher. A part
/// that fits in memory is sent whole. A larger part is sent in fragments, each loaded when the
/// client has read the previous one.
///
/// Fragments are not safe for a client that does not reassemble them: if it reconnected between two
/// fragments, it would skip the rest of the revision. If only the previous values do not fit, such a
/// client gets the events without the excess values. If the changes do not fit, its watcher is
/// cancelled as compacted, which tells the client to read its keys again.
final class LargeRevisions {
  private static final Logger LOG = LoggerFactory.getLogger(LargeRevisions.class);

  /// The changes of a large revision that a watcher has not been sent.
  ///
  /// @param first the sub-revision of the first unsent change
  /// @param last the sub-revision of the last change
  /// @param needsFragments whether the part cannot be sent in one response
  record Part(long first, long last, boolean needsFragments) {}

  /// @param bytes the memory that the changes would take
  private record Span(long first, long last, long bytes) {
    Span extendTo(Span later) {
      return new Span(first, later.last, bytes + later.bytes);
    }
  }

  private final WatcherTable table;
  private final Delivery delivery;
  private final long wholeBytesMax;
  private final long fragmentBytesMax;

  LargeRevisions(WatcherTable table, Delivery delivery, long wholeBytesMax, long fragmentBytesMax) {
    this.table = table;
    this.delivery = delivery;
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
  void assignChangesToWatchers(
      PastChanges source, long revision, List<Watcher> watchers, long currentRevision) {
    Map<Watcher, Span> spans = findSpans(source, revision, watchers);
    for (Watcher watcher : watchers) {
      Span span = spans.get(watcher);
      if (span == null) {
        table.advance(watcher, revision + 1, currentRevision);
      } else {
        watcher.setUnsentPart(new Part(span.first(), span.last(), isLarge(span.bytes())));
      }
    }
  }

  /// Takes over the watchers that need more previous values than `revision` can share. They have been
  /// sent all earlier revisions. The changes are in memory already, so they fit in one response.
  void takeOver(SharedRevision revision, List<Watcher> watchers) {
    if (watchers.isEmpty()) {
      return;
    }
    Map<Watcher, Span> spans = findSpans(revision.asPastChanges(), revision.revision(), watchers);
    for (Watcher watcher : watchers) {
      Span span = Objects.requireNonNull(spans.get(watcher));
      watcher.setUnsentPart(new Part(span.first(), span.last(), false));
      table.changeState(watcher, new WatcherState.CatchingUp(revision.revision()));
    }
  }

  private static Map<Watcher, Span> findSpans(
      PastChanges source, long revision, List<Watcher> watchers) {
    WatcherGroup interests = new WatcherGroup();
    watchers.forEach(interests::add);
    Map<Watcher, Span> spans = new HashMap<>();
    try (ChangeCursor cursor = source.openCursor(revision)) {
      while (cursor.next() && cursor.change().revision().main() == revision) {
        Change change = cursor.change();
        long position = change.revision().sub();
        Span one = new Span(position, position, SharedRevision.bytesOf(change));
        interests.forEachWatcherOf(
            change.keyValue().getKey(),
            watcher -> {
              if (watcher.passesFilters(change.isDelete())) {
                spans.merge(watcher, one, Span::extendTo);
              }
            });
      }
    }
    return spans;
  }

  /// Sends a watcher the next response with its events of a large revision, or blocks the watcher
  /// if its stream is not ready.
  void sendNextResponse(Watcher watcher, PastChanges source, long currentRevision) {
    long revision = watcher.state().next();
    if (!delivery.canSendTo(watcher)) {
      table.changeState(watcher, new WatcherState.Blocked(revision));
      return;
    }
    Part part = Objects.requireNonNull(watcher.unsentPart());
    boolean joinsFragments = watcher.spec().fragment() || watcher.stream().joinsFragments();
    if (part.needsFragments() && !joinsFragments) {
      table.remove(watcher);
      watcher.stream()
          .send(
              new WatchOutlet.Notice.Cancelled(
                  watcher.id(), currentRevision, revision + 1, tooLargeMessage(revision)));
      return;
    }
    LargeResponse response =
        watcher.spec().fragment() || part.needsFragments()
            ? LargeResponse.fragment(fragmentBytesMax)
            : LargeResponse.whole(wholeBytesMax, joinsFragments);
    Part remaining = null;
    try (ChangeCursor cursor = source.openCursor(revision)) {
      for (boolean more = cursor.skipTo(revision, part.first());
          more && isInPart(cursor.change(), revision, part);
          more = cursor.next()) {
        Change change = cursor.change();
        if (!watcher.passesFilters(change.isDelete())
            || !watcher.keyRange().contains(change.keyValue().getKey())) {
          continue;
        }
        if (!response.tryAdd(change, watcher.spec().prevKv())) {
          remaining = new Part(change.revision().sub(), part.last(), true);
          break;
        }
      }
    }
    if (response.omitsPreviousValues()) {
      LOG.atWarn()
          .addKeyValue("revision", revision)
          .addKeyValue("bytes", wholeBytesMax)
          .log(
              "omitted prev_kv from watch events because their values exceed the memory for"
                  + " watches; create the watch with fragment set, or change fewer keys at once");
    }
    watcher.setUnsentPart(remaining);
    delivery.sendPart(watcher, revision, response.events(), remaining != null);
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
