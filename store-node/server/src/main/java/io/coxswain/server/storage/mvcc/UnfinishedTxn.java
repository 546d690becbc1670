package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Batch;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.Revision;
import io.coxswain.server.storage.mvcc.index.Varints;
import java.io.IOException;
import java.util.Optional;

/// Undoes the chunks that a [TxnChunkWriter] wrote before a crash. It deletes all records above the
/// store's revision, and reattaches their keys to their leases.
final class UnfinishedTxn {
  private UnfinishedTxn() {}

  /// Deletes the records in batches of bounded size. After another crash, the next start continues.
  ///
  /// @param revision the revision in the store's counters
  static void rollBack(StateStore store, long revision, LeaseRepair leases) throws IOException {
    try (StateStore.View view = store.view();
        Cursor cursor =
            view.scanUncached(
                Family.HISTORY, HistoryKey.firstKeyOf(revision + 1), Optional.empty())) {
      for (boolean more = cursor.next(); more; ) {
        try (Batch batch = store.newBatch()) {
          for (long bytes = 0; more && bytes < KvWrites.CHUNK_BYTES; more = cursor.next()) {
            bytes += Change.OVERHEAD_BYTES + undo(view, cursor, revision, batch, leases);
          }
          store.write(batch);
        }
      }
    }
  }

  /// Deletes the record at the cursor, and restores its key's lease attachment as of `revision`.
  ///
  /// @return the length of the key
  private static long undo(
      StateStore.View view, Cursor cursor, long revision, Batch batch, LeaseRepair leases)
      throws IOException {
    HistoryRecord record = HistoryRecord.decode(cursor.value());
    KeyValue written = record.keyValue();
    byte[] key = written.getKey().toByteArray();
    batch.delete(Family.HISTORY, cursor.key());
    batch.delete(
        Family.KEY_INDEX, IndexKey.encode(key, HistoryKey.decode(cursor.key()).revision()));
    Revision previous = record.previousRevision();
    if (!previous.equals(Revision.NONE) && previous.main() <= revision) {
      byte[] meta = view.get(Family.KEY_INDEX, IndexKey.encode(key, previous));
      if (meta == null) {
        throw StateDamage.fault("revision %s is not in the key index".formatted(previous));
      }
      long lease = KeyMeta.readFrom(new Varints.Reader(meta, 0)).lease();
      if (lease != 0) {
        leases.reattach(view, batch, lease, written.getKey());
      }
    }
    return key.length;
  }
}
