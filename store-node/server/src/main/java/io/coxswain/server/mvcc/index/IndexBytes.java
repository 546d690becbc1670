package io.coxswain.server.mvcc.index;

import io.coxswain.server.memory.MemoryPlan;
import java.util.concurrent.atomic.AtomicLong;

/// Estimates the memory of the key index: each itself, its metadata, and its part of the [KeyTree]'s nodes. Changed by the
/// applier, read by any thread.
public final class IndexBytes {
  /// The bytes of a key beside the key itself.
  public static final long OVERHEAD = 40;

  /// A change copies one leaf, which is about so large unless the key is long.
  private static final long LEAF_BYTES = 2048;

  private final MemoryPlan memory;
  private final AtomicLong taken = new AtomicLong();
  private final AtomicLong replaced = new AtomicLong();

  /// @param memory that they take a part of
  public IndexBytes(MemoryPlan memory) {
    this.memory = memory;
  }

  /// A key came to life.
  public void add(byte[] key) {
    taken.addAndGet(of(key.length));
    change(key);
  }

  /// Its life ended.
  public void remove(byte[] key) {
    taken.addAndGet(-of(key.length));
    change(key);
  }

  /// Its metadata changed.
  public void change(byte[] key) {
    replaced.addAndGet(ofChange(key.length));
  }

  public long taken() {
    return taken.get();
  }

  /// What trees were given up by all changes since the start. Whoever keeps an old tree keeps what was given up since then.
  public long replaced() {
    return replaced.get();
  }

  /// What one change gives up.
  public long ofChange(int keyLength) {
    return LEAF_BYTES + memory.onHeap(keyLength);
  }

  /// A long key has a leaf, and so an array, of its own.
  private long of(int keyLength) {
    return memory.onHeap(keyLength) + OVERHEAD;
  }
}
