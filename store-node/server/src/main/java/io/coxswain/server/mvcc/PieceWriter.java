package io.coxswain.server.mvcc;

import io.coxswain.server.world.StateStore;
import java.util.List;

/// Bounds the memory of unpublished changes by writing their records early, piece by piece.
///
/// Readers see none of them before [KvWrites#publish()]. After a crash, [MvccStore#open] removes
/// them, so that their transactions can be applied again from the beginning.
public interface PieceWriter {
  /// Counts a change that stays in memory until the next write.
  void count(Change change);

  /// Whether a piece must be written before the next change.
  boolean isFull();

  /// Writes the batch, which holds all records since the last write, also of earlier transactions.
  ///
  /// @param changes those of the open transaction, in order; there may be none
  /// @return the batch to continue with
  StateStore.Batch write(List<Change> changes);
}
