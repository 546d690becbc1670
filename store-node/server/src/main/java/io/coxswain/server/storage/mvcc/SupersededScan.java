package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/// Reads from the MVCC history how many bytes each change superseded (overwrote or deleted), in
/// steps of bounded size.
///
/// It reads only revisions above the compacted one. Compaction never deletes those, so a step
/// covers the same records on every member.
final class SupersededScan {
  /// The cost limit of one step. A step that reaches it still finishes its current revision. This
  /// constant and [#RECORD_COST] determine the result of a log entry, so changing either needs a
  /// new feature level.
  private static final long STEP_COST = 8 << 20;

  /// The fixed cost of a record, which is added to its size.
  private static final long RECORD_COST = 1024;

  interface Visitor {
    void onSuperseded(ByteString key, long revision, long bytes);
  }

  private SupersededScan() {}

  /// Visits the changes of the next revisions.
  ///
  /// @param counters the counters of `store`
  /// @param after the revision to start after
  /// @return the last revision that this step covered
  static long step(StateStore store, Counters counters, long after, Visitor visitor) {
    long reached = Math.max(after, counters.compacted());
    long total = counters.compactedBytes();
    long cost = 0;
    // Each record holds the running total of superseded bytes. Start the scan at revision `after`,
    // unless it is compacted, so that its records supply the initial total.
    byte[] from = HistoryKey.firstKeyOf(Math.max(after, counters.compacted() + 1));
    try (StateStore.View view = store.view();
        StateStore.Cursor cursor = view.scanUncached(Family.HISTORY, from, Optional.empty())) {
      while (cursor.next()) {
        long revision = HistoryKey.decode(cursor.key()).revision().main();
        if (revision > reached && cost >= STEP_COST) {
          return reached;
        }
        HistoryRecord record = HistoryRecord.decode(cursor.value());
        if (revision > after) {
          reached = revision;
          cost += RECORD_COST + record.storedBytes();
          if (record.supersededBytes() > total) {
            visitor.onSuperseded(
                record.keyValue().getKey(), revision, record.supersededBytes() - total);
          }
        }
        total = record.supersededBytes();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the history after revision " + reached, e);
    }
    return counters.revision();
  }
}
