package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Reads records by revision, through a cache. Thread-safe.
final class History {
  private final StateStore store;
  private final ValueCache cache;
  private final LongSupplier compacted;

  /// @param compacted supplies the published compacted revision
  History(StateStore store, ValueCache cache, LongSupplier compacted) {
    this.store = store;
    this.cache = cache;
    this.compacted = compacted;
  }

  long cachedBytes() {
    return cache.bytes();
  }

  /// Caches a key-value that has been written to the store.
  void addToCache(Revision revision, KeyValue keyValue) {
    cache.put(revision, keyValue);
  }

  /// Returns the key-value written at a revision, or null if the store has no such record.
  @Nullable KeyValue find(Revision revision) {
    KeyValue cached = cache.get(revision);
    if (cached != null) {
      return cached;
    }
    try {
      return decodeAndCache(revision, store.get(Family.HISTORY, keyOf(revision)), true);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read revision " + revision, e);
    }
  }

  /// Returns the key-value written at a revision. The view must contain that record.
  KeyValue read(StateStore.View view, Revision revision) {
    return read(view, revision, true);
  }

  /// Like [#read(StateStore.View, Revision)], but evicts nothing from the cache. A large range
  /// would replace all of it, and each cached value costs a promotion in the garbage collector.
  KeyValue readForScan(StateStore.View view, Revision revision) {
    return read(view, revision, false);
  }

  private KeyValue read(StateStore.View view, Revision revision, boolean evict) {
    KeyValue found = cache.get(revision);
    try {
      if (found == null) {
        found = decodeAndCache(revision, view.get(Family.HISTORY, keyOf(revision)), evict);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read revision " + revision, e);
    }
    if (found == null) {
      throw StateDamage.fault(
          "revision %s is in the index but not in the history".formatted(revision));
    }
    return found;
  }

  private static byte[] keyOf(Revision revision) {
    return new HistoryKey(revision, false).encode();
  }

  private @Nullable KeyValue decodeAndCache(
      Revision revision, byte @Nullable [] encoded, boolean evict) {
    if (encoded == null) {
      return null;
    }
    KeyValue keyValue = HistoryRecord.decode(encoded).keyValue();
    if (evict || cache.hasRoomFor(revision, keyValue)) {
      cache.put(revision, keyValue);
    }
    return keyValue;
  }

  /// Returns the key-value that a change at revision `main` replaced, as a read at `main - 1`
  /// would. It is empty if that revision is compacted, even if the record is still on disk.
  Optional<KeyValue> previousKeyValue(ByteString key, long main, Revision previous) {
    if (previous.equals(Revision.NONE) || main - 1 < compacted.getAsLong()) {
      return Optional.empty();
    }
    if (previous.main() != main) {
      return Optional.ofNullable(find(previous));
    }
    try (StateStore.View view = store.view()) {
      return valueAt(view, key, main - 1);
    }
  }

  /// Like [#previousKeyValue], but reads from a view in which `main - 1` is not compacted.
  Optional<KeyValue> previousKeyValueIn(
      StateStore.View view, ByteString key, long main, Revision previous) {
    if (previous.equals(Revision.NONE)) {
      return Optional.empty();
    }
    return previous.main() == main
        ? valueAt(view, key, main - 1)
        : Optional.of(readForScan(view, previous));
  }

  /// Looks up a key's value at a revision in the key index. This is needed if one transaction
  /// deleted the key and put it again, because the record of a put that follows a deletion does not
  /// point to a previous record.
  private Optional<KeyValue> valueAt(StateStore.View view, ByteString key, long main) {
    List<KeysAtRevision.Row> rows =
        new KeysAtRevision.OfIndex(view, main)
            .nextBatch(KeyRange.of(key, ByteString.EMPTY), _ -> true);
    return rows.stream().findFirst().map(row -> read(view, row.meta().modRevision()));
  }

  /// Returns the total size of all replaced records and tombstones as of revision `main`, which
  /// must not be compacted.
  long supersededBytesAt(long main) {
    long superseded = -1;
    try (StateStore.View view = store.view();
        Cursor cursor =
            view.scan(
                Family.HISTORY,
                HistoryKey.firstKeyOf(main),
                Optional.of(HistoryKey.firstKeyOf(main + 1)))) {
      while (cursor.next()) {
        superseded = HistoryRecord.decode(cursor.value()).supersededBytes();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read revision " + main, e);
    }
    if (superseded < 0) {
      throw StateDamage.fault("revision %d is not in the history".formatted(main));
    }
    return superseded;
  }
}
