package io.coxswain.server.storage.mvcc;

import io.coxswain.server.base.world.StateStore;
import java.util.List;

/// Bounds the memory of unpublished changes by writing their records early, in chunks.
///
/// Readers see none of them before [KvWrites#publish()]. After a crash, [MvccStore#open] removes
/// them, so that their transactions can be applied again from the beginning.
public interface TxnChunkWriter {
  /// Adds a change's memory to the size of the current chunk.
  void addToChunkSize(Change change);

  /// Whether a chunk must be written before the next change.
  boolean isFull();

  /// Writes all records since the last write, including those of earlier transactions.
  ///
  /// @param changes the open transaction's changes in this chunk, in order; may be empty
  /// @return the batch to continue with
  StateStore.Batch write(List<Change> changes);
}
