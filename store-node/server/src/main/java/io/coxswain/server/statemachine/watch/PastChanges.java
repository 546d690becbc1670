package io.coxswain.server.statemachine.watch;

import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;

/// Reads changes from the MVCC history, for revisions that are not in the [RevisionRing].
@FunctionalInterface
public interface PastChanges {

  /// Returns all changes from `revision` on, in order.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is below the compacted revision
  ChangeCursor openCursor(long revision);
}
