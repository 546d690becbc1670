package io.coxswain.server.statemachine.watch;

import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;

/// Changes that have left the ring, read from the store.
@FunctionalInterface
public interface PastChanges {

  /// Returns all changes from `revision` on, in order.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is below the compacted revision
  ChangeCursor from(long revision);
}
