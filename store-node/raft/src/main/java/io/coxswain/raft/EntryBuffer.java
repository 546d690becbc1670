package io.coxswain.raft;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A ring buffer of consecutive log entries, plus the term of the entry before the first.
///
/// The buffer always keeps each entry's term and size. The entry itself may be evicted once it is
/// on disk, and is read back when needed. Membership and timing changes are never evicted, because
/// they are small and the core reads them synchronously.
///
/// Example: after compaction through 4, a buffer with entries 5 to 7 knows the terms of 4 to 7.
/// Appending an entry and dropping the first one take amortized constant time.
public final class EntryBuffer {
  private static final int CAPACITY_MIN = 64;

  /// The index before the first entry.
  private long baseIndex;

  private long baseTerm;

  /// The entries, with null for an evicted one. All three arrays have the same length, a power of
  /// two.
  private @Nullable Entry[] ring = new @Nullable Entry[CAPACITY_MIN];

  private long[] terms = new long[CAPACITY_MIN];
  private int[] sizes = new int[CAPACITY_MIN];

  private int head;
  private int size;

  /// All evictable entries up to this index have been evicted.
  private long evictedIndex;

  /// Bytes of all entries after `evictedIndex`.
  private long heldBytes;

  /// An empty buffer; the next entry is `baseIndex + 1`.
  public EntryBuffer(long baseIndex, long baseTerm) {
    this.baseIndex = baseIndex;
    this.baseTerm = baseTerm;
    this.evictedIndex = baseIndex;
  }

  /// A buffer that holds `entries`, the first of which follows `baseIndex`.
  public static EntryBuffer of(long baseIndex, long baseTerm, List<Entry> entries) {
    EntryBuffer buffer = new EntryBuffer(baseIndex, baseTerm);
    entries.forEach(buffer::add);
    return buffer;
  }

  private EntryBuffer(EntryBuffer other) {
    baseIndex = other.baseIndex;
    baseTerm = other.baseTerm;
    ring = other.ring.clone();
    terms = other.terms.clone();
    sizes = other.sizes.clone();
    head = other.head;
    size = other.size;
    evictedIndex = other.evictedIndex;
    heldBytes = other.heldBytes;
  }

  EntryBuffer copy() {
    return new EntryBuffer(this);
  }

  /// The index before the first entry; its term is known.
  public long baseIndex() {
    return baseIndex;
  }

  /// Index of the first entry, if there is one.
  public long firstIndex() {
    return baseIndex + 1;
  }

  /// Index of the last entry, [#baseIndex()] if there is none.
  public long lastIndex() {
    return baseIndex + size;
  }

  /// Term of the entry at `index`, or -1 if the buffer doesn't know it.
  public long termAt(long index) {
    if (index == baseIndex) {
      return baseTerm;
    }
    return index < baseIndex || index > lastIndex() ? -1 : terms[slot(index)];
  }

  /// The [Entry#sizeBytes()] of the entry at `index`, even if it was evicted.
  int sizeAt(long index) {
    return sizes[slot(checkIndex(index))];
  }

  /// Whether the entry at `index` is in memory.
  boolean isInMemory(long index) {
    return index > baseIndex && index <= lastIndex() && ring[slot(index)] != null;
  }

  /// The entry at `index`, which must be in memory.
  Entry get(long index) {
    Entry entry = ring[slot(checkIndex(index))];
    if (entry == null) {
      throw new IllegalStateException("entry " + index + " was evicted, read it back first");
    }
    return entry;
  }

  /// The membership or timing change at `index`, null if the entry there carries something else.
  @Nullable Payload confOrTimingChangeAt(long index) {
    Entry entry = ring[slot(checkIndex(index))];
    return entry != null && isConfOrTimingChange(entry) ? entry.payload() : null;
  }

  /// All membership changes, in order.
  public List<Entry> membershipChanges() {
    List<Entry> changes = new ArrayList<>();
    for (long index = firstIndex(); index <= lastIndex(); index++) {
      if (confOrTimingChangeAt(index) instanceof Payload.Membership) {
        changes.add(get(index));
      }
    }
    return changes;
  }

  /// Appends `entry`, whose index must follow the last one.
  public void add(Entry entry) {
    Checks.require(entry.index() == lastIndex() + 1, "entries follow each other", entry);
    if (size == ring.length) {
      grow();
    }
    size++;
    int slot = slot(entry.index());
    ring[slot] = entry;
    terms[slot] = entry.term();
    sizes[slot] = entry.sizeBytes();
    heldBytes += entry.sizeBytes();
  }

  /// Drops every entry after `index`.
  public void truncateAfter(long index) {
    while (lastIndex() > index) {
      clearSlot(lastIndex());
      size--;
    }
    evictedIndex = Math.min(evictedIndex, lastIndex());
  }

  /// Drops every entry up to and including `index`, which must be in the buffer.
  public void dropThrough(long index) {
    long term = terms[slot(checkIndex(index))];
    while (baseIndex < index) {
      clearSlot(firstIndex());
      head = (head + 1) & (ring.length - 1);
      baseIndex++;
      size--;
    }
    baseTerm = term;
    evictedIndex = Math.max(evictedIndex, baseIndex);
  }

  /// Sets the term of the entry before the first, for callers that learn it after adding entries.
  public void setBaseTerm(long term) {
    baseTerm = term;
  }

  /// Empties the buffer; the next entry is `index + 1`.
  public void reset(long index, long term) {
    ring = new @Nullable Entry[CAPACITY_MIN];
    terms = new long[CAPACITY_MIN];
    sizes = new int[CAPACITY_MIN];
    head = 0;
    size = 0;
    baseIndex = index;
    baseTerm = term;
    evictedIndex = index;
    heldBytes = 0;
  }

  /// All entries, none of which may have been evicted.
  public List<Entry> all() {
    List<Entry> all = slice(firstIndex(), lastIndex(), Long.MAX_VALUE);
    Checks.require(all.size() == size, "entries were evicted", evictedIndex);
    return all;
  }

  /// The size of the entries in memory. It excludes the few older membership and timing changes
  /// that eviction has skipped.
  long bytesInMemory() {
    return heldBytes;
  }

  /// Evicts the oldest entries until at most `bytesMax` bytes are in memory. Only entries up to
  /// `index` are evicted, and those must be on disk.
  public void evict(long index, long bytesMax) {
    while (heldBytes > bytesMax && evictedIndex < index) {
      evictedIndex++;
      int slot = slot(evictedIndex);
      heldBytes -= sizes[slot];
      Entry entry = ring[slot];
      if (entry != null && !isConfOrTimingChange(entry)) {
        ring[slot] = null;
      }
    }
  }

  /// Returns as many entries between `from` and `to` as fit in `bytesMax`. The first entry may
  /// exceed that limit. The result ends before the first evicted entry.
  List<Entry> slice(long from, long to, long bytesMax) {
    int count = 0;
    long bytes = 0;
    while (from + count <= to && isInMemory(from + count)) {
      bytes += sizeAt(from + count);
      if (count > 0 && bytes > bytesMax) {
        break;
      }
      count++;
    }
    Entry[] taken = new Entry[count];
    for (int i = 0; i < count; i++) {
      taken[i] = get(from + i);
    }
    return List.of(taken);
  }

  /// The highest index in `[baseIndex, from]` whose term is at most `term`, or `baseIndex` if there
  /// is none. Terms never decrease along a log, so it uses binary search.
  long lastIndexWithTermAtMost(long from, long term) {
    long low = baseIndex;
    long high = from;
    while (low < high) {
      long middle = low + (high - low + 1) / 2;
      if (termAt(middle) <= term) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private static boolean isConfOrTimingChange(Entry entry) {
    return switch (entry.payload()) {
      case Payload.Membership _, Payload.Retiming _ -> true;
      case Payload.Empty _, Payload.Command _ -> false;
    };
  }

  private void clearSlot(long index) {
    int slot = slot(index);
    ring[slot] = null;
    if (index > evictedIndex) {
      heldBytes -= sizes[slot];
    }
  }

  private long checkIndex(long index) {
    if (index <= baseIndex || index > lastIndex()) {
      throw new IndexOutOfBoundsException(
          "index " + index + " is outside " + firstIndex() + ".." + lastIndex());
    }
    return index;
  }

  private int slot(long index) {
    return (head + (int) (index - baseIndex - 1)) & (ring.length - 1);
  }

  private void grow() {
    @Nullable Entry[] largerRing = new @Nullable Entry[ring.length * 2];
    long[] largerTerms = new long[ring.length * 2];
    int[] largerSizes = new int[ring.length * 2];
    for (int i = 0; i < size; i++) {
      int from = (head + i) & (ring.length - 1);
      largerRing[i] = ring[from];
      largerTerms[i] = terms[from];
      largerSizes[i] = sizes[from];
    }
    ring = largerRing;
    terms = largerTerms;
    sizes = largerSizes;
    head = 0;
  }
}
