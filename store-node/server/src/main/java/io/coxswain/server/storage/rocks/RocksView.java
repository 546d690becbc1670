package io.coxswain.server.storage.rocks;

import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.base.world.StateStore.View;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/// A RocksDB snapshot. It holds the store open until it is closed.
final class RocksView implements View {
  private final RocksStateStore store;
  private final Snapshot snapshot;
  private final ReadOptions readOptions;
  private boolean closed;

  RocksView(RocksStateStore store) {
    this.store = store;
    store.referenceCount().acquire();
    this.snapshot = store.db().getSnapshot();
    this.readOptions = new ReadOptions().setSnapshot(snapshot);
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) throws IOException {
    try {
      return store.db().get(store.familyHandle(family), readOptions, key);
    } catch (RocksDBException e) {
      return store.retryRead(
          "read from " + family,
          e,
          () -> store.db().get(store.familyHandle(family), readOptions, key));
    }
  }

  @Override
  public Cursor scan(Family family, byte[] from, Optional<byte[]> to) {
    return new RocksCursor(store, family, new ReadOptions(readOptions), from, to);
  }

  /// Scans without filling the block cache. A long scan through the cache would evict hot blocks
  /// and can double the cache's resident size, probably because glibc keeps freed blocks in the
  /// arena of the thread that read them.
  @Override
  public Cursor scanUncached(Family family, byte[] from, Optional<byte[]> to) {
    return new RocksCursor(
        store, family, new ReadOptions(readOptions).setFillCache(false), from, to);
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    readOptions.close();
    store.db().releaseSnapshot(snapshot);
    snapshot.close();
    store.referenceCount().release();
  }
}
