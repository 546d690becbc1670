package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.world.StateStore;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A state store that discards every write, for the dry run of a conversion. It is always empty, so
/// it also serves as its own batch, view and cursor.
final class DiscardingStateStore
    implements StateStore, StateStore.Batch, StateStore.View, StateStore.Cursor {
  @Override
  public Batch newBatch() {
    return this;
  }

  @Override
  public void put(Family family, byte[] key, byte[] value) {}

  @Override
  public void delete(Family family, byte[] key) {}

  @Override
  public void deleteRange(Family family, byte[] from, byte[] to) {}

  @Override
  public void write(Batch batch) {}

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    return null;
  }

  @Override
  public View view() {
    return this;
  }

  @Override
  public Cursor scan(Family family, byte[] from, Optional<byte[]> to) {
    return this;
  }

  @Override
  public boolean next() {
    return false;
  }

  @Override
  public boolean seek(byte[] key) {
    return false;
  }

  @Override
  public byte[] key() {
    throw new NoSuchElementException();
  }

  @Override
  public byte[] value() {
    throw new NoSuchElementException();
  }

  @Override
  public void flush() {}

  @Override
  public void checkpoint(String directory) {}

  @Override
  public long sizeBytes() {
    return 0;
  }

  @Override
  public long unflushedBytes() {
    return 0;
  }

  @Override
  public void allowCompactions(long bytes) {}

  @Override
  public void compact() {}

  @Override
  public void close() {}
}
