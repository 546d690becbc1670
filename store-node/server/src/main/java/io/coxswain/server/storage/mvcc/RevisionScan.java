package io.coxswain.server.storage.mvcc;

import java.util.function.LongFunction;
import java.util.function.Predicate;

/// Reads the changes of one revision and their previous values at the caller's pace, any number of
/// times. It pins a view of the store, so a compaction does not change what it returns, and it must
/// be closed. The store also closes it when a snapshot replaces the state. Thread-safe.
public final class RevisionScan implements Scan {
  private final long revision;
  private final boolean hasPreviousValues;
  private final LongFunction<ChangeCursor> cursors;
  private final Runnable release;
  private boolean closed;

  /// @param cursors opens a cursor at a revision of the pinned view
  /// @param release called once, when the scan is closed
  RevisionScan(
      long revision,
      boolean hasPreviousValues,
      LongFunction<ChangeCursor> cursors,
      Runnable release) {
    this.revision = revision;
    this.hasPreviousValues = hasPreviousValues;
    this.cursors = cursors;
    this.release = release;
  }

  /// False if the revision before this one was compacted when the scan was opened.
  public boolean hasPreviousValues() {
    return hasPreviousValues;
  }

  /// Passes the changes from a sub-revision on to `visitor`, until it returns false. A change's
  /// previous value can be read only during that call.
  ///
  /// @throws RangeScan.StateReplaced if the scan is closed
  public synchronized void visit(long fromSub, Predicate<Change> visitor) {
    if (closed) {
      throw new RangeScan.StateReplaced();
    }
    try (ChangeCursor cursor = cursors.apply(revision)) {
      boolean more = cursor.skipTo(revision, fromSub);
      while (more && cursor.change().revision().main() == revision) {
        more = visitor.test(cursor.change()) && cursor.next();
      }
    }
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      release.run();
    }
  }

  @Override
  public synchronized boolean isClosed() {
    return closed;
  }
}
