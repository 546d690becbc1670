package io.coxswain.server.statemachine.apply;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.txn.TxnResponseBudget;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.KvWrites;
import io.coxswain.server.storage.mvcc.TxnChunkWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the writes and revisions of the entries that are applied together. It bounds their
/// memory by counting the bytes that the entries change and read, and nothing else limits that
/// memory (decision 084).
///
/// A group is usually one write batch. If an entry changes much more data than its own size,
/// [#undoableBatch()] is written early, in chunks. [#batch()] is always written last, with the applied
/// index.
final class ApplyGroup implements AutoCloseable {
  /// A group accepts no further entry once it has changed or read this many bytes.
  static final long BYTES_MAX = 4L << 20;

  private final StateStore store;
  private final DeferredWrites deferred = new DeferredWrites();
  private List<AppliedRevision> revisions = new ArrayList<>();
  private StateStore.@Nullable Batch undoableBatch;
  private TxnResponseBudget responseBudget = TxnResponseBudget.NONE;
  private Caller caller = Caller.MEMBER;
  private Runnable onFirstChunk = () -> {};
  private Consumer<Change> onChange = _ -> {};
  private long index;
  private boolean chunked;
  private long lastRevision;

  /// The revision of the group's first change; `Long.MAX_VALUE` while the group has no changes.
  private long firstRevision = Long.MAX_VALUE;

  /// The total size of the group's changes and responses.
  private long bytes;

  /// The size of the current entry's changes since the last chunk was written.
  private long chunkBytes;

  private long chunkBytesMax;

  /// @param index the applied index before the group
  ApplyGroup(StateStore store, long index) {
    this.store = store;
    this.index = index;
  }

  /// The writes that become durable together with the applied index.
  StateStore.Batch batch() {
    return deferred;
  }

  /// Returns the batch for writes that crash recovery can undo, and that may therefore be written
  /// before the applied index. These writes take effect before those of [#batch()]. Do not keep a
  /// reference to the batch, because it is replaced whenever a chunk is written.
  StateStore.Batch undoableBatch() {
    StateStore.Batch open = undoableBatch;
    if (open == null) {
      open = store.newBatch();
      undoableBatch = open;
    }
    return open;
  }

  /// Starts the next log entry. The chunk size limit is raised by the entry's own size, because
  /// those bytes are already in memory.
  void begin(Entry entry) {
    index = entry.index();
    chunkBytes = 0;
    chunkBytesMax = KvWrites.CHUNK_BYTES + entry.sizeBytes();
  }

  /// Starts a request of the current entry.
  ///
  /// @param requester the caller to authorize
  void begin(Caller requester, TxnResponseBudget budget) {
    caller = requester;
    responseBudget = budget;
  }

  /// Sets a callback that runs before the first chunk of the current entry is written.
  void onFirstChunk(Runnable action) {
    onFirstChunk = action;
  }

  /// Sets a callback that receives each change of the current request.
  void onChange(Consumer<Change> action) {
    onChange = action;
  }

  /// Ends the current entry, and adds the size of its response to the group's size.
  void endEntry() {
    bytes += responseBudget.reservedBytes();
    responseBudget = TxnResponseBudget.NONE;
  }

  /// Returns the caller of the current request.
  Caller caller() {
    return caller;
  }

  /// Returns the log index of the current entry.
  long index() {
    return index;
  }

  /// Returns the memory budget for the response to the current request.
  TxnResponseBudget responseBudget() {
    return responseBudget;
  }

  /// Whether a client of this member waits for the current request.
  boolean hasWaitingClient() {
    return !responseBudget.equals(TxnResponseBudget.NONE);
  }

  /// Whether the group is full, so that no entry may follow the current one.
  boolean isFull() {
    return chunked || bytes >= BYTES_MAX;
  }

  /// Whether `revision` precedes this group's first change, and so was already in the store when
  /// the group began.
  boolean startsAfter(long revision) {
    return revision < firstRevision;
  }

  /// Records the changes of one transaction for the watchers. The list may be empty.
  ///
  /// @param revision the store's revision after the transaction
  void recordChanges(long revision, List<Change> changes) {
    lastRevision = revision;
    if (!changes.isEmpty() && !chunked) {
      revisions.add(new AppliedRevision(revision, changes));
    }
  }

  /// Records that the revision was raised without key changes. The group then accepts no further
  /// entries, and watchers catch up from the MVCC history.
  void recordRevisionBump(long revision) {
    lastRevision = revision;
    chunked = true;
  }

  /// Returns the total [Change#compactionWeight()] of the changes, excluding those written in chunks.
  int compactionWeight() {
    int weight = 0;
    for (AppliedRevision revision : revisions) {
      for (Change change : revision.changes()) {
        weight += change.compactionWeight();
      }
    }
    return weight;
  }

  /// Returns the chunk writer for one transaction.
  ///
  /// @param beforeChunk called with the transaction's changes in each chunk, before it is written
  TxnChunkWriter chunkWriter(Consumer<List<Change>> beforeChunk) {
    return new TxnChunkWriter() {
      @Override
      public void addToChunkSize(Change change) {
        firstRevision = Math.min(firstRevision, change.keyValue().getModRevision());
        bytes += change.memoryBytesUntilWritten();
        chunkBytes += change.memoryBytesUntilWritten();
        onChange.accept(change);
      }

      @Override
      public boolean isFull() {
        return chunkBytes >= chunkBytesMax;
      }

      @Override
      public StateStore.Batch write(List<Change> changes) {
        beforeChunk.accept(changes);
        writeChunk();
        return undoableBatch();
      }
    };
  }

  private void writeChunk() {
    if (!chunked) {
      chunked = true;
      revisions.clear();
      onFirstChunk.run();
    }
    chunkBytes = 0;
    writeUndoableBatch();
  }

  /// Writes all pending writes in one batch.
  void write() {
    deferred.moveTo(undoableBatch());
    writeUndoableBatch();
    firstRevision = Long.MAX_VALUE;
  }

  private void writeUndoableBatch() {
    try (StateStore.Batch full = undoableBatch()) {
      undoableBatch = null;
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

  /// Passes the recorded revisions to the watchers and clears them. After a chunked write, the
  /// watchers read the changes from the MVCC history instead.
  void notifyWatchers(WatchFeed watchers) {
    if (chunked) {
      watchers.restartAt(lastRevision);
      chunked = false;
    } else {
      watchers.onApplied(revisions);
    }
    revisions = new ArrayList<>();
  }

  @Override
  public void close() {
    if (undoableBatch != null) {
      undoableBatch.close();
    }
  }
}
