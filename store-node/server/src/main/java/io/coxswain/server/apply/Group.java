package io.coxswain.server.apply;

import io.coxswain.server.contract.Caller;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.mvcc.Change;
import io.coxswain.server.txn.AnswerSpace;
import io.coxswain.server.watch.AppliedRevision;
import io.coxswain.server.watch.WatchFeed;
import io.coxswain.server.world.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The entries that are applied together: their one batch, and the revisions they made. A request that changes more than fits memory
/// has a group of its own, and its batch is written in pieces.
final class Group implements AutoCloseable {
  private final StateStore store;
  private List<AppliedRevision> revisions = new ArrayList<>();
  private StateStore.@Nullable Batch batch;
  private AnswerSpace answer = AnswerSpace.NONE;
  private Caller caller = Caller.MEMBER;
  private long index;
  private boolean large;
  private boolean inPieces;
  private long lastRevision;

  /// @param index where the state stands
  Group(StateStore store, long index) {
    this.store = store;
    this.index = index;
  }

  StateStore.Batch batch() {
    StateStore.Batch open = batch;
    if (open == null) {
      open = store.newBatch();
      batch = open;
    }
    return open;
  }

  /// Begins with the next entry.
  void begin(long entryIndex) {
    index = entryIndex;
  }

  /// Begins with the request in it.
  ///
  /// @param asking whose permissions count
  /// @param isLarge whether it changes too much to be held whole; all before it must have been written and fed
  void begin(Caller asking, AnswerSpace space, boolean isLarge) {
    caller = asking;
    answer = space;
    large = isLarge;
  }

  /// Whose request it is at present.
  Caller caller() {
    return caller;
  }

  /// Of the present entry.
  long index() {
    return index;
  }

  /// Where the present request puts what it reads.
  AnswerSpace answer() {
    return answer;
  }

  /// Whether a client of this member waits for the present request.
  boolean isAwaited() {
    return !answer.equals(AnswerSpace.NONE);
  }

  /// Whether the present request is to be written in pieces.
  boolean isLarge() {
    return large;
  }

  /// Whether the present request has been written in part: nothing may join it in this group.
  boolean isInPieces() {
    return inPieces;
  }

  /// Keeps the changes of one transaction for the watchers; none is fine.
  ///
  /// @param revision where the store stands after it
  void changed(long revision, List<Change> changes) {
    lastRevision = revision;
    if (!changes.isEmpty() && !inPieces) {
      revisions.add(new AppliedRevision(revision, changes));
    }
  }

  /// The revision has jumped. As after a request in pieces, the group ends, and the watchers continue from the history.
  void skippedTo(long revision) {
    lastRevision = revision;
    inPieces = true;
  }

  /// How many changes there were, those of pieces not counted.
  int changes() {
    return revisions.stream().mapToInt(revision -> revision.changes().size()).sum();
  }

  /// Writes what the present request has changed so far.
  ///
  /// @return the batch to go on with
  StateStore.Batch writePiece() {
    inPieces = true;
    write();
    return batch();
  }

  void write() {
    try (StateStore.Batch full = batch()) {
      batch = null;
      store.write(full);
    } catch (IOException failed) {
      throw new StoreFault(
          FaultCode.STATE_WRITE_FAILED,
          "Entries up to %d could not be written to the state store".formatted(index),
          "the write batch failed (" + failed.getMessage() + ")",
          "Free disk space or replace the disk, then restart the member. No data is lost:"
              + " the WAL holds these entries.",
          failed);
    }
  }

  /// Tells the watchers, and begins anew. What was written in pieces they read from the history.
  void feed(WatchFeed watchers) {
    if (inPieces) {
      watchers.restarted(lastRevision);
      inPieces = false;
    } else {
      watchers.applied(revisions);
    }
    revisions = new ArrayList<>();
  }

  @Override
  public void close() {
    if (batch != null) {
      batch.close();
    }
  }
}
