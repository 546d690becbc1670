package io.coxswain.server.statemachine.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.server.base.world.StateStore.Batch;
import io.coxswain.server.base.world.StateStore.Family;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Buffers writes that must be stored atomically with the applied index, because crash recovery
/// cannot undo them. Only the last write of a key is kept, so rewriting a large record takes no
/// more memory.
final class DeferredWrites implements Batch {
  /// The key or key range of a write.
  ///
  /// @param end the exclusive end of the range; null for a single key
  private record Target(Family family, ByteString key, @Nullable ByteString end) {}

  /// The buffered writes, ordered by the last write to each target. A null value is a deletion.
  private final SequencedMap<Target, byte @Nullable []> writes = new LinkedHashMap<>();

  @Override
  public void put(Family family, byte[] key, byte[] value) {
    writes.putLast(new Target(family, wrap(key), null), value);
  }

  @Override
  public void delete(Family family, byte[] key) {
    writes.putLast(new Target(family, wrap(key), null), null);
  }

  @Override
  public void deleteRange(Family family, byte[] from, byte[] to) {
    writes.putLast(new Target(family, wrap(from), wrap(to)), null);
  }

  /// Moves the buffered writes to `batch`, leaving this buffer empty.
  void moveTo(Batch batch) {
    writes.forEach((target, value) -> {
      byte[] key = target.key().toByteArray();
      if (target.end() != null) {
        batch.deleteRange(target.family(), key, target.end().toByteArray());
      } else if (value == null) {
        batch.delete(target.family(), key);
      } else {
        batch.put(target.family(), key, value);
      }
    });
    writes.clear();
  }

  @Override
  public void close() {
    writes.clear();
  }

  private static ByteString wrap(byte[] key) {
    return UnsafeByteOperations.unsafeWrap(key);
  }
}
