package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// A size-bounded, lock-free cache of recently read or written key-values, by revision. The record
/// of a revision never changes, so entries need no invalidation. Callers must check that the
/// revision is visible.
///
/// The cache is direct-mapped: a new entry replaces the one in its slot. Above the size limit, a
/// clock hand evicts slots in turn.
final class ValueCache {
  /// Larger entries are not cached, because each would evict many others.
  private static final int ENTRY_BYTES_MAX = 16 << 10;

  /// The heap overhead of an entry, excluding its key and value.
  private static final int ENTRY_BYTES_OVERHEAD = 200;

  private final long bytesMax;
  private final AtomicReferenceArray<@Nullable Entry> slots;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicInteger clockHand = new AtomicInteger();

  private record Entry(Revision revision, KeyValue keyValue, int bytes) {}

  ValueCache(long bytesMax) {
    this.bytesMax = bytesMax;
    int wanted = Math.clamp(bytesMax / 512, 16, 1 << 20);
    this.slots = new AtomicReferenceArray<>(Integer.highestOneBit(wanted));
  }

  @Nullable KeyValue get(Revision revision) {
    Entry entry = slots.get(slotOf(revision));
    return entry != null && entry.revision.equals(revision) ? entry.keyValue : null;
  }

  /// Whether [#put] would evict nothing.
  boolean hasRoomFor(Revision revision, KeyValue keyValue) {
    return slots.get(slotOf(revision)) == null && bytes.get() + sizeOf(keyValue) <= bytesMax;
  }

  private static int sizeOf(KeyValue keyValue) {
    return keyValue.getSerializedSize() + ENTRY_BYTES_OVERHEAD;
  }

  void put(Revision revision, KeyValue keyValue) {
    int size = sizeOf(keyValue);
    if (size > ENTRY_BYTES_MAX) {
      return;
    }
    replace(slotOf(revision), new Entry(revision, keyValue, size));
    for (int steps = slots.length(); bytes.get() > bytesMax && steps > 0; steps--) {
      replace(clockHand.getAndIncrement() & (slots.length() - 1), null);
    }
  }

  long bytes() {
    return bytes.get();
  }

  private void replace(int slot, @Nullable Entry entry) {
    Entry before = slots.getAndSet(slot, entry);
    bytes.addAndGet((entry == null ? 0 : entry.bytes) - (before == null ? 0L : before.bytes));
  }

  /// Maps consecutive revisions to consecutive slots, so that a series of puts evicts older
  /// entries, and not the entries of the same series.
  private int slotOf(Revision revision) {
    return (int) (revision.main() + revision.sub() * 0x9E3779B9L) & (slots.length() - 1);
  }
}
