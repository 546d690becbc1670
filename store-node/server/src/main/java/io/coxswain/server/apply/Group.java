package io.coxswain.server.apply;

import io.coxswain.raft.Entry;
import io.coxswain.server.contract.Caller;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.mvcc.Change;
import io.coxswain.server.mvcc.KvWrites;
import io.coxswain.server.mvcc.PieceWriter;
import io.coxswain.server.txn.AnswerSpace;
import io.coxswain.server.watch.AppliedRevision;
import io.coxswain.server.watch.WatchFeed;
import io.coxswain.server.world.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The entries that are applied together: their writes, their revisions, and the memory that both
/// take. It alone bounds that memory, by counting what the entries change and read (decision 084).
///
/// Usually a group is one batch. When the effect of an entry outgrows the entry, [#records()] are
/// written ahead in pieces. [#batch()] is always written last, with the applied index.
final class Group implements AutoCloseable {
  /// A group that has changed or read this much takes no further entry.
  static final long BYTES_MAX = 4L << 20;

  private final StateStore store;
  private final DeferredWrites deferred = new DeferredWrites();
  private List<AppliedRevision> revisions = new ArrayList<>();
  private StateStore.@Nullable Batch records;
  private AnswerSpace answer = AnswerSpace.NONE;
  private Caller caller = Caller.MEMBER;
  private Runnable onFirstPiece = () -> {};
  private long index;
  private boolean inPieces;
  private long lastRevision;

  /// The revision of the group's first change; `Long.MAX_VALUE` before it.
  private long firstRevision = Long.MAX_VALUE;

  /// All changes and responses of the group.
  private long bytes;

  /// The changes of the current entry since the last piece.
  private long pieceBytes;

  private long pieceBytesMax;

  /// @param index where the state stands
  Group(StateStore store, long index) {
    this.store = store;
    this.index = index;
  }

  /// The writes that become durable together with the applied index.
  StateStore.Batch batch() {
    return deferred;
  }

  /// The writes that a start can undo, and that may therefore be written ahead. They take effect
  /// before those of [#batch()]. Each piece replaces this batch, so do not keep it.
  StateStore.Batch records() {
    StateStore.Batch open = records;
    if (open == null) {
      open = store.newBatch();
      records = open;
    }
    return open;
  }

  /// Starts the next entry. Its own bytes are in memory anyway, so they cause no piece.
  void begin(Entry entry) {
    index = entry.index();
    pieceBytes = 0;
    pieceBytesMax = KvWrites.PIECE_BYTES + entry.sizeBytes();
  }

  /// Starts a request of the current entry.
  ///
  /// @param asking whose permissions count
  void begin(Caller asking, AnswerSpace space) {
    caller = asking;
    answer = space;
  }

  /// Sets what happens when the current entry turns out to need pieces.
  void onFirstPiece(Runnable action) {
    onFirstPiece = action;
  }

  /// Counts the response to the current entry.
  void end() {
    bytes += answer.takenBytes();
    answer = AnswerSpace.NONE;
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

  /// Whether the group must end with the current entry.
  boolean isFull() {
    return inPieces || bytes >= BYTES_MAX;
  }

  /// Whether a revision was in the store before the group began.
  boolean follows(long revision) {
    return revision < firstRevision;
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

  /// The writer for one transaction.
  ///
  /// @param beforePiece receives the transaction's changes that the next piece holds
  PieceWriter pieces(Consumer<List<Change>> beforePiece) {
    return new PieceWriter() {
      @Override
      public void count(Change change) {
        firstRevision = Math.min(firstRevision, change.keyValue().getModRevision());
        bytes += change.unwrittenBytes();
        pieceBytes += change.unwrittenBytes();
      }

      @Override
      public boolean isFull() {
        return pieceBytes >= pieceBytesMax;
      }

      @Override
      public StateStore.Batch write(List<Change> changes) {
        beforePiece.accept(changes);
        writePiece();
        return records();
      }
    };
  }

  private void writePiece() {
    if (!inPieces) {
      inPieces = true;
      revisions.clear();
      onFirstPiece.run();
    }
    pieceBytes = 0;
    writeRecords();
  }

  /// Writes all that remains in one batch.
  void write() {
    deferred.moveTo(records());
    writeRecords();
    firstRevision = Long.MAX_VALUE;
  }

  private void writeRecords() {
    try (StateStore.Batch full = records()) {
      records = null;
      store.write(full);
    } catch (IOException failed) {
      throw new StoreFault(
          FaultCode.STATE_WRITE_FAILED,
          "Entries up to %d could not be written to the state store".formatted(index),
          "the write batch failed (" + failed.getMessage() + ")",
          "Free disk space or repair the disk, then restart the member. No data is lost:"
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
    if (records != null) {
      records.close();
    }
  }
}
