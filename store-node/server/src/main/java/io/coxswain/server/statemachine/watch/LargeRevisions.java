package io.coxswain.server.statemachine.watch;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.statemachine.watch.UnsentPart.Stage;
import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeScan;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// Delivers a revision to one watcher at a time, if its changes or its previous values (`prev_kv`)
/// cannot be shared in memory. Confined to the watch lane.
///
/// One scan finds each watcher's [UnsentPart]: the changes that match the watcher. A part that fits
/// in memory is sent whole. A larger part is read from the store in steps, each when the client has
/// read the previous one. A client that joins fragments gets a fragment in each step. Any other
/// client gets one response, as from etcd, which its outlet writes piece by piece.
///
/// No event is sent without a previous value that the watcher needs. If the value is compacted or
/// damaged, the watcher is cancelled.
final class LargeRevisions {
  /// The longest time that a client may leave a step unread once its pinned revision is compacted.
  /// The store cannot free the compacted data meanwhile.
  static final long STALL_NANOS_MAX = 30_000_000_000L;

  private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;

  /// The size of a piece. It is small because other watchers wait while it is read.
  private static final long PIECE_BYTES = 256 << 10;

  /// @param bytes the memory that the changes would take
  private record Span(long first, long last, long bytes) {
    Span extendTo(Span later) {
      return new Span(first, later.last, bytes + later.bytes);
    }
  }

  /// @param wholeBytesMax the most memory for one response that is sent at once
  record Limits(long wholeBytesMax, long fragmentBytesMax) {}

  private final WatcherTable table;
  private final Delivery delivery;
  private final PastChanges past;
  private final KvReads reads;
  private final Clock clock;
  private final Limits limits;

  /// The watchers in the middle of a part, and until the next check those that have left it.
  private final Set<Watcher> pinning = new LinkedHashSet<>();

  private long nextCheckNanos;

  LargeRevisions(
      WatcherTable table,
      Delivery delivery,
      PastChanges past,
      KvReads reads,
      Clock clock,
      Limits limits) {
    this.table = table;
    this.delivery = delivery;
    this.past = past;
    this.reads = reads;
    this.clock = clock;
    this.limits = limits;
  }

  /// Whether changes of this total size, measured by [SharedRevision#bytesOf], are too large to
  /// hold in memory at once.
  boolean isLarge(long bytes) {
    return bytes > limits.wholeBytesMax();
  }

  /// Finds each watcher's part of `revision`. Watchers without a matching change advance past it.
  ///
  /// @param currentRevision the revision up to which live watchers have been served
  void assignChangesToWatchers(long revision, List<Watcher> watchers, long currentRevision) {
    Map<Watcher, Span> spans = new HashMap<>();
    Consumer<Change> collector = spanCollector(watchers, spans);
    try (ChangeCursor cursor = past.openCursor(revision)) {
      while (cursor.next() && cursor.change().revision().main() == revision) {
        collector.accept(cursor.change());
      }
    }
    for (Watcher watcher : watchers) {
      Span span = spans.get(watcher);
      if (span == null) {
        table.advance(watcher, revision + 1, currentRevision);
      } else {
        watcher.beginPart(
            new UnsentPart(revision, span.first(), span.last(), !isLarge(span.bytes())));
      }
    }
  }

  /// Takes over the watchers that need previous values which `revision` cannot share. They have
  /// been sent all earlier revisions.
  void takeOver(SharedRevision revision, List<Watcher> watchers) {
    if (watchers.isEmpty()) {
      return;
    }
    Map<Watcher, Span> spans = new HashMap<>();
    revision.changes().forEach(spanCollector(watchers, spans));
    for (Watcher watcher : watchers) {
      Span span = Objects.requireNonNull(spans.get(watcher));
      watcher.beginPart(new UnsentPart(revision.revision(), span.first(), span.last(), true));
      table.changeState(watcher, new WatcherState.CatchingUp(revision.revision()));
    }
  }

  private static Consumer<Change> spanCollector(List<Watcher> watchers, Map<Watcher, Span> into) {
    WatcherGroup interests = new WatcherGroup();
    watchers.forEach(interests::add);
    return change -> {
      long position = change.revision().sub();
      Span one = new Span(position, position, SharedRevision.bytesOf(change));
      interests.forEachWatcherOf(
          change.keyValue().getKey(),
          watcher -> {
            if (watcher.passesFilters(change.isDelete())) {
              into.merge(watcher, one, Span::extendTo);
            }
          });
    };
  }

  /// Takes the next step with a watcher's part, or blocks the watcher if its stream is not ready.
  void sendNext(Watcher watcher, long currentRevision) {
    UnsentPart part = Objects.requireNonNull(watcher.unsentPart());
    if (!delivery.canSendTo(watcher)) {
      table.changeState(watcher, new WatcherState.Blocked(part.revision()));
      return;
    }
    try {
      if (runStage(watcher, part)) {
        watcher.endPart();
        watcher.stream().releaseReservation(watcher);
        table.advance(watcher, part.revision() + 1, currentRevision);
      } else {
        watcher.stream().reserveFor(watcher);
        watchForStall(watcher);
      }
    } catch (KvReads.RevisionCompacted _) {
      table.cancel(watcher, currentRevision, reads.compactedRevision(), "");
    } catch (ResponseTooLarge _) {
      table.cancel(watcher, currentRevision, part.revision() + 1, tooLargeMessage(part.revision()));
    } catch (RangeScan.StateReplaced _) {
      watcher.stream().abort(); // The client resumes before this revision, on the new state.
      table.changeState(watcher, new WatcherState.Blocked(part.revision()));
    } catch (UncheckedIOException failure) {
      if (StateStore.Damaged.findIn(failure).isEmpty()) {
        throw failure;
      }
      table.cancel(watcher, currentRevision, 0, CatchUp.DAMAGED);
    }
  }

  /// Returns whether the part has been sent completely.
  private boolean runStage(Watcher watcher, UnsentPart part) {
    return switch (part.stage()) {
      case Stage.Untouched _ -> begin(watcher, part);
      case Stage.Fragments _ -> sendFragment(watcher, part);
      case Stage.Measuring(var response) -> {
        LargeResponse piece = LargeResponse.partial(PIECE_BYTES);
        if (part.readInto(piece, watcher, past)) {
          part.restartWith(new Stage.Pieces(response));
        }
        if (!response.tryReserve(piece.events())) {
          throw new ResponseTooLarge();
        }
        yield false;
      }
      case Stage.Pieces(var response) -> {
        LargeResponse piece = LargeResponse.partial(PIECE_BYTES);
        boolean last = part.readInto(piece, watcher, past);
        delivery.sendPiece(watcher, response, piece.events(), last);
        yield last;
      }
    };
  }

  private boolean begin(Watcher watcher, UnsentPart part) {
    boolean joinsFragments = watcher.spec().fragment() || watcher.stream().joinsFragments();
    if (part.changesFitInMemory() && !watcher.spec().fragment()) {
      LargeResponse whole = LargeResponse.whole(limits.wholeBytesMax());
      boolean complete = part.readInto(whole, watcher, past);
      if (complete || joinsFragments) {
        part.continueWith(new Stage.Fragments());
        delivery.sendPart(watcher, part.revision(), whole.events(), !complete);
        return complete;
      }
    }
    if (joinsFragments) {
      part.continueWith(new Stage.Fragments());
      return sendFragment(watcher, part);
    }
    part.restartWith(
        new Stage.Measuring(
            watcher.stream()
                .newPiecewiseResponse(watcher.id(), part.revision())
                .orElseThrow(ResponseTooLarge::new)));
    return false;
  }

  private boolean sendFragment(Watcher watcher, UnsentPart part) {
    LargeResponse fragment = LargeResponse.partial(limits.fragmentBytesMax());
    boolean last = part.readInto(fragment, watcher, past);
    delivery.sendPart(watcher, part.revision(), fragment.events(), !last);
    return last;
  }

  private void watchForStall(Watcher watcher) {
    if (pinning.isEmpty()) {
      nextCheckNanos = clock.nanoTime() + CHECK_INTERVAL_NANOS;
    }
    pinning.add(watcher);
  }

  /// Returns when [#abortStalledStreams] is due, or `Long.MAX_VALUE` if no revision is pinned.
  long nextDueNanos() {
    return pinning.isEmpty() ? Long.MAX_VALUE : nextCheckNanos;
  }

  /// Aborts the streams whose clients have stopped reading in the middle of a compacted revision.
  void abortStalledStreams() {
    if (pinning.isEmpty() || clock.nanoTime() - nextCheckNanos < 0) {
      return;
    }
    nextCheckNanos = clock.nanoTime() + CHECK_INTERVAL_NANOS;
    pinning.removeIf(watcher -> !watcher.stream().isReservedFor(watcher));
    pinning.stream()
        .filter(watcher -> watcher.state().next() <= reads.compactedRevision())
        .map(Watcher::stream)
        .filter(stream -> stream.unreadNanos() > STALL_NANOS_MAX)
        .forEach(OpenStream::abort);
  }

  private static String tooLargeMessage(long revision) {
    return ("the events of revision %d are too large for one response; read the keys again, or"
            + " create the watch with fragment set and join the fragments")
        .formatted(revision);
  }

  /// The client's transport cannot carry a part in one message.
  private static final class ResponseTooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
