package io.coxswain.server.watch;

import io.coxswain.server.mvcc.ChangeCursor;
import io.coxswain.server.mvcc.KvReads;

/// Changes that have left the ring, read from the store.
@FunctionalInterface
public interface PastChanges {

  /// Returns all changes from `revision` on, in order.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is below the compacted revision
  ChangeCursor from(long revision);
}
