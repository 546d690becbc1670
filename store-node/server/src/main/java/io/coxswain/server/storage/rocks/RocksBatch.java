package io.coxswain.server.storage.rocks;

import io.coxswain.server.base.world.StateStore.Batch;
import io.coxswain.server.base.world.StateStore.Family;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// A batch that is backed by a native RocksDB `WriteBatch`.
final class RocksBatch implements Batch {
  private final RocksStateStore store;
  private final WriteBatch batch = new WriteBatch();
  private boolean written;

  RocksBatch(RocksStateStore store) {
    this.store = store;
  }

  @Override
  public void put(Family family, byte[] key, byte[] value) {
    addWrite(() -> batch.put(store.familyHandle(family), key, value));
  }

  @Override
  public void delete(Family family, byte[] key) {
    addWrite(() -> batch.delete(store.familyHandle(family), key));
  }

  @Override
  public void deleteRange(Family family, byte[] from, byte[] to) {
    addWrite(() -> batch.deleteRange(store.familyHandle(family), from, to));
  }

  /// Returns the native batch for writing. May be called only once.
  WriteBatch takeForWrite() {
    if (written) {
      throw new IllegalStateException("the batch has been written");
    }
    written = true;
    return batch;
  }

  @Override
  public void close() {
    batch.close();
  }

  private interface Write {
    void run() throws RocksDBException;
  }

  private void addWrite(Write write) {
    if (written) {
      throw new IllegalStateException("the batch has been written");
    }
    try {
      write.run();
    } catch (RocksDBException e) {
      throw new IllegalStateException("RocksDB refused to collect a write", e);
    }
  }
}
