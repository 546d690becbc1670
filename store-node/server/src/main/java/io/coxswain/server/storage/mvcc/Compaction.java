package io.coxswain.server.storage.mvcc;

import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Deletes compacted records from disk. One scan, called a sweep, reads the history from the
/// previous compacted revision to the new one. Each record points to the record that it replaced,
/// so the sweep needs no search and never touches unchanged keys.
///
/// A tombstone is deleted together with the record that it replaced, unless it is at the compacted
/// revision: a watcher may start there and must receive the deletion (etcd #19179). The next sweep
/// therefore starts at that revision again.
final class Compaction {
  /// The limit on the total size of the keys that one step deletes. It exceeds what one applied
  /// group of log entries writes, so compaction still keeps up with the writes.
  private static final long KEY_BYTES_MAX = 8 << 20;

  private Compaction() {}

  /// @param removed incremented for each deleted record
  /// @return the counters with the new sweep position
  static Counters runStep(
      StateStore store,
      StateStore.Batch batch,
      Counters counters,
      int recordsMax,
      LongAdder removed) {
    if (recordsMax <= 0) {
      throw new IllegalArgumentException("records must be > 0, were " + recordsMax);
    }
    long target = counters.compacted();
    byte[] from = new HistoryKey(counters.sweptTo(), false).encode();
    Optional<byte[]> end = Optional.of(HistoryKey.firstKeyOf(target + 1));
    try (StateStore.View view = store.view();
        Cursor cursor = view.scanUncached(Family.HISTORY, from, end)) {
      long keyBytes = 0;
      long records = 0;
      while (records < recordsMax && keyBytes < KEY_BYTES_MAX) {
        if (!cursor.next()) {
          return counters.sweptTo(new Revision(target + 1, 0));
        }
        HistoryKey at = HistoryKey.decode(cursor.key());
        HistoryRecord record = HistoryRecord.decode(cursor.value());
        records += ReadCost.smallRecordsPer(record.keyValue().getSerializedSize());
        boolean dropTombstone = at.tombstone() && at.revision().main() < target;
        if (dropTombstone || !record.previousRevision().equals(Revision.NONE)) {
          byte[] key = record.keyValue().getKey().toByteArray();
          int count =
              deleteRecords(batch, key, record.previousRevision(), dropTombstone ? at : null);
          removed.add(count);
          keyBytes += (long) count * key.length;
        }
        Revision done = at.revision();
        counters = counters.sweptTo(new Revision(done.main(), done.sub() + 1));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compact the history", e);
    }
    return counters;
  }

  /// Deletes a replaced record and a tombstone from the history and the key index.
  ///
  /// @param tombstone null if there is none to delete
  /// @return the number of deleted records
  private static int deleteRecords(
      StateStore.Batch batch, byte[] key, Revision replaced, @Nullable HistoryKey tombstone) {
    boolean replaces = !replaced.equals(Revision.NONE);
    if (replaces) {
      batch.delete(Family.HISTORY, new HistoryKey(replaced, false).encode());
      batch.delete(Family.KEY_INDEX, IndexKey.encode(key, replaced));
    }
    if (tombstone != null) {
      batch.delete(Family.HISTORY, tombstone.encode());
      batch.delete(Family.KEY_INDEX, IndexKey.encode(key, tombstone.revision()));
    }
    return (replaces ? 1 : 0) + (tombstone != null ? 1 : 0);
  }
}
