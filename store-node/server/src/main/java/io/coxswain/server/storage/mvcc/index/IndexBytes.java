package io.coxswain.server.storage.mvcc.index;

import io.coxswain.server.limits.memory.MemoryPlan;
import java.util.concurrent.atomic.AtomicLong;

/// Estimates the memory of the key index: each key, its metadata, and its share of the [KeyTree]'s
/// nodes. Only the applier updates it; any thread may read it.
public final class IndexBytes {
  /// The memory overhead per key, in bytes.
  public static final long OVERHEAD = 40;

  /// The typical size of the leaf that a change copies, unless the key is long.
  private static final long LEAF_BYTES = 2048;

  private final MemoryPlan memory;
  private final AtomicLong usedBytes = new AtomicLong();
  private final AtomicLong replacedBytes = new AtomicLong();

  /// @param memory computes the heap size of a key
  public IndexBytes(MemoryPlan memory) {
    this.memory = memory;
  }

  /// Accounts for a created key.
  public void add(byte[] key) {
    usedBytes.addAndGet(bytesPerKey(key.length));
    recordChange(key);
  }

  /// Accounts for a deleted key.
  public void remove(byte[] key) {
    usedBytes.addAndGet(-bytesPerKey(key.length));
    recordChange(key);
  }

  /// Accounts for the leaf that is copied when a key changes.
  public void recordChange(byte[] key) {
    replacedBytes.addAndGet(bytesPerChange(key.length));
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  /// Returns the total size of the tree nodes that copy-on-write has replaced since startup. The
  /// growth of this total since a tree snapshot was taken bounds the extra memory that the snapshot
  /// retains.
  public long replacedBytes() {
    return replacedBytes.get();
  }

  /// Returns the size of the tree nodes that one change replaces.
  public long bytesPerChange(int keyLength) {
    return LEAF_BYTES + memory.heapFootprint(keyLength);
  }

  /// Returns the estimated memory of one key. It counts the key as an array of its own, because a
  /// long key gets a leaf to itself.
  private long bytesPerKey(int keyLength) {
    return memory.heapFootprint(keyLength) + OVERHEAD;
  }
}
