package io.coxswain.server.statemachine.watch;

import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;

/// Reads changes in revision order, usually from the MVCC history.
@FunctionalInterface
public interface PastChanges {

  /// Returns all changes from `revision` on, in order.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is below the compacted revision
  ChangeCursor openCursor(long revision);
}
