package io.coxswain.server.statemachine.watch;

import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RevisionScan;

/// Reads changes in revision order from the MVCC history.
public interface PastChanges {

  /// Returns all changes from `revision` on, in order.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is below the compacted revision
  ChangeCursor openCursor(long revision);

  /// Pins the changes of one revision and their previous values.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is below the compacted revision
  RevisionScan scanRevision(long revision);
}
