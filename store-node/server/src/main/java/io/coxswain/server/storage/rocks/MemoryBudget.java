package io.coxswain.server.storage.rocks;

/// The native memory budget that all open state stores share.
///
/// @param blockCacheBytes the cache for data, index and filter blocks
/// @param memtableBytes the limit for all memtables; a flush starts at about half of it
public record MemoryBudget(long blockCacheBytes, long memtableBytes) {

  /// A total of 96 MiB, which is the budget in a pod of the default size.
  public static final MemoryBudget DEFAULT = of(96L << 20);

  /// Larger memtables would only make flushes slower.
  private static final long MEMTABLES_MAX = 32L << 20;

  public MemoryBudget {
    if (blockCacheBytes < 1 << 20 || memtableBytes < 1 << 20) {
      throw new IllegalArgumentException(
          "budgets must be >= 1 MiB, were %d and %d".formatted(blockCacheBytes, memtableBytes));
    }
  }

  /// Splits a budget of at least 3 MiB between the block cache and the memtables.
  public static MemoryBudget of(long bytes) {
    long memtables = Math.min(bytes / 3, MEMTABLES_MAX);
    return new MemoryBudget(bytes - memtables, memtables);
  }
}
