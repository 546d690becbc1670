package io.coxswain.server.statemachine.watch;

import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RevisionScan;
import org.jspecify.annotations.Nullable;

/// The changes of a large revision that match one watcher, and how far it has been sent them. From
/// its first read until it is closed, it pins the revision in the store. Watch lane only.
final class UnsentPart {
  /// What the next step does.
  sealed interface Stage {
    /// Nothing has been read.
    record Untouched() implements Stage {}

    record Fragments() implements Stage {}

    /// The events are read a first time, because a message begins with its length.
    record Measuring(WatchOutlet.PiecewiseResponse response) implements Stage {}

    /// The events are read again, and sent.
    record Pieces(WatchOutlet.PiecewiseResponse response) implements Stage {}
  }

  private final long revision;
  private final long first;
  private final long last;
  private final boolean changesFitInMemory;
  private Stage stage = new Stage.Untouched();
  private @Nullable RevisionScan scan;

  /// The sub-revision at which the next read starts.
  private long next;

  /// @param first the sub-revision of the first matching change
  /// @param last the sub-revision of the last one
  /// @param changesFitInMemory whether they fit at once, without their previous values
  UnsentPart(long revision, long first, long last, boolean changesFitInMemory) {
    this.revision = revision;
    this.first = first;
    this.last = last;
    this.changesFitInMemory = changesFitInMemory;
    this.next = first;
  }

  long revision() {
    return revision;
  }

  boolean changesFitInMemory() {
    return changesFitInMemory;
  }

  Stage stage() {
    return stage;
  }

  void continueWith(Stage following) {
    stage = following;
  }

  /// Enters a stage that starts with the first change.
  void restartWith(Stage following) {
    stage = following;
    next = first;
  }

  /// Adds the watcher's next events to a response, until it is full.
  ///
  /// @return whether it has received the last one
  /// @throws KvReads.RevisionCompacted if the revision is compacted, or a previous value that the
  ///     watcher needs
  boolean readInto(LargeResponse response, Watcher watcher, PastChanges past) {
    if (scan == null) {
      scan = past.scanRevision(revision);
    }
    boolean lacksPrevious = !scan.hasPreviousValues() && watcher.needsPreviousValuesOf(revision);
    long from = next;
    next = last + 1;
    scan.visit(
        from,
        change -> {
          if (isWanted(change, watcher)) {
            if (lacksPrevious && !change.createsKey()) {
              throw new KvReads.RevisionCompacted(revision - 1, revision);
            }
            if (!response.tryAdd(change, watcher.spec().prevKv())) {
              next = change.revision().sub();
              return false;
            }
          }
          return change.revision().sub() < last;
        });
    return next > last;
  }

  private static boolean isWanted(Change change, Watcher watcher) {
    return watcher.passesFilters(change.isDelete())
        && watcher.keyRange().contains(change.keyValue().getKey());
  }

  void close() {
    if (scan != null) {
      scan.close();
    }
  }
}
