package io.coxswain.server.storage.rocks;

import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// A RocksDB iterator with an upper bound. Its view must stay open.
final class RocksCursor implements Cursor {
  private final ReadOptions readOptions;
  private final @Nullable Slice bound;
  private final RocksIterator iterator;
  private final RocksStateStore store;

  /// The target of the last seek. After an iterator error, the position is restored by seeking here
  /// again and advancing `steps` times.
  private byte[] from;

  private long steps;
  private boolean started;
  private boolean valid;

  /// The current key, once it has been read. Each read through JNI costs as much as a step.
  private byte @Nullable [] key;

  /// @param readOptions closed with this cursor
  RocksCursor(
      RocksStateStore store,
      Family family,
      ReadOptions readOptions,
      byte[] from,
      Optional<byte[]> to) {
    this.store = store;
    this.from = from;
    bound = to.map(Slice::new).orElse(null);
    this.readOptions = readOptions;
    if (bound != null) {
      readOptions.setIterateUpperBound(bound);
    }
    iterator = store.db().newIterator(store.familyHandle(family), readOptions);
  }

  @Override
  public boolean next() throws IOException {
    if (started) {
      if (valid) {
        iterator.next();
        steps++;
      }
    } else {
      iterator.seek(from);
      started = true;
    }
    return updateValidity();
  }

  @Override
  public boolean seek(byte[] target) throws IOException {
    iterator.seek(target);
    from = target;
    steps = 0;
    started = true;
    return updateValidity();
  }

  private boolean updateValidity() throws IOException {
    key = null;
    valid = iterator.isValid();
    if (valid) {
      return true;
    }
    try {
      iterator.status();
    } catch (RocksDBException e) {
      valid = store.retryRead("scan", e, this::restorePosition);
    }
    return valid;
  }

  private boolean restorePosition() throws RocksDBException {
    iterator.seek(from);
    for (long step = 0; step < steps && iterator.isValid(); step++) {
      iterator.next();
    }
    iterator.status();
    return iterator.isValid();
  }

  @Override
  public byte[] key() {
    requireValid();
    if (key == null) {
      key = iterator.key();
    }
    return key;
  }

  @Override
  public byte[] value() {
    requireValid();
    return iterator.value();
  }

  @Override
  public int copyValueInto(byte[] head) {
    requireValid();
    return iterator.value(head);
  }

  /// Guards access to the current entry, because RocksDB's native code does not check validity.
  private void requireValid() {
    if (!valid) {
      throw new IllegalStateException("the cursor stands on no entry");
    }
  }

  @Override
  public void close() {
    valid = false;
    iterator.close();
    readOptions.close();
    if (bound != null) {
      bound.close();
    }
  }
}
