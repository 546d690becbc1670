package io.coxswain.server.limits.memory;

/// Divides a member's memory limit into heap, direct memory, RocksDB and a reserve, and the heap
/// into shares. The heap and direct memory sizes are JVM options, so a launcher must compute them
/// before the member starts. For the default pod of 768 MiB, in MiB:
/// ```
/// limit 768 = heap 352 + G1 tables 35 + direct 96 + RocksDB 96 + code, classes and stacks 150 + reserve 38
/// heap  352 = key index 117 + log tail 58 + requests, responses, watches, caches 22 each + 88 for the GC
/// ```
///
/// @param limitBytes the limit of the process: its cgroup's limit, or the machine's memory
/// @param heapBytes the largest heap (`-Xmx`)
/// @param directBytes the direct memory limit (`-XX:MaxDirectMemorySize`), for socket buffers
public record MemoryPlan(long limitBytes, long heapBytes, long directBytes) {
  private static final long MIB = 1L << 20;

  /// The plan for a pod that does not specify its memory.
  public static final MemoryPlan DEFAULT = forLimit(768);

  /// The JVM's memory for code, class metadata and thread stacks.
  private static final long JVM_MIB = 150;

  /// Caps the heap below 32 GiB, at which the JVM loses compressed references and cannot use the
  /// AOT cache. A heap of this size holds about 100 million keys.
  private static final long HEAP_MIB_MAX = 31 << 10;

  /// G1's region size (`-XX:G1HeapRegionSize`). It is fixed because the default grows with the
  /// heap, and large regions can leave the young generation with only six regions.
  public static final long REGION_BYTES = MIB;

  /// The heap memory used by a Raft entry whose payload is only in the WAL.
  private static final long HELD_ENTRY_BYTES = 64;

  /// Caps the log tail, because a longer one would only save some WAL reads.
  private static final long LOG_TAIL_MAX = 128 * MIB;

  /// The overhead of an array whose size depends on a request: its header, and the numbers stored
  /// with a key.
  private static final long ARRAY_OVERHEAD_BYTES = 128;

  /// Caps the cache budget, because larger caches give no measurable benefit.
  private static final long CACHES_MAX = 32 * MIB;

  public MemoryPlan {
    if (heapBytes < MIB || directBytes < MIB || limitBytes < heapBytes) {
      throw new IllegalArgumentException(
          "a memory limit of %d bytes cannot hold a heap of %d and %d of direct memory (each needs at least 1 MiB)"
              .formatted(limitBytes, heapBytes, directBytes));
    }
  }

  public static MemoryPlan of(long limitBytes, long heapBytes, long directBytes) {
    return new MemoryPlan(limitBytes, heapBytes, directBytes);
  }

  /// Divides a memory limit. Sockets and RocksDB get an eighth each, a twentieth stays free, and G1
  /// needs a tenth of the heap for its tables. The heap is the rest, between 64 MiB and 31 GiB.
  ///
  /// @param limitMib the memory limit of the whole process
  /// @throws IllegalArgumentException if the limit is below 64 MiB
  public static MemoryPlan forLimit(long limitMib) {
    long direct = Math.clamp(limitMib / 8, 64, 512);
    long rest = limitMib - limitMib / 20 - direct - rocksDbBytes(limitMib * MIB) / MIB - JVM_MIB;
    return of(limitMib * MIB, Math.clamp(rest * 10 / 11, 64, HEAP_MIB_MAX) * MIB, direct * MIB);
  }

  /// The largest young generation (`-XX:MaxNewSize`).
  public long youngGenerationBytes() {
    return Math.min(heapBytes / 4, 96 * MIB);
  }

  /// RocksDB's caches and memtables, outside of the heap.
  public long rocksDbBytes() {
    return rocksDbBytes(limitBytes);
  }

  private static long rocksDbBytes(long limitBytes) {
    return Math.clamp(limitBytes / 8, 64 * MIB, 1024 * MIB);
  }

  /// Returns the size of the process when the heap, the socket buffers and RocksDB are full. These
  /// parts have minimum sizes, so the result exceeds the memory limit if that is below 342 MiB.
  public long peakProcessBytes() {
    return heapBytes + directBytes + rocksDbBytes() + JVM_MIB * MIB;
  }

  /// Returns the unassigned headroom for unexpected allocations.
  public long headroomBytes() {
    return limitBytes / 20;
  }

  /// Returns the budget for keys, their metadata and leases. When it is full, the cluster rejects
  /// new ones.
  public long keyIndexBytes() {
    return heapBytes / 3;
  }

  /// Returns the budget for recent Raft entries whose payloads stay in memory. Older ones are read
  /// from disk.
  public long logTailBytes() {
    return Math.min(heapBytes / 6, LOG_TAIL_MAX);
  }

  /// Returns the maximum number of entries that a leader retains in its WAL for a member that is
  /// receiving a snapshot. The entries' metadata has no share of its own, and uses the quarter of
  /// the heap that is left for the garbage collector.
  public long retainedEntriesMax() {
    return heapBytes / 16 / HELD_ENTRY_BYTES;
  }

  /// Returns the budget for incoming requests.
  public long requestBytes() {
    return inTransitBytes();
  }

  /// Returns the memory limit for requests whose calls are still open. No part of the heap is set
  /// aside for these requests, because under ordinary load the same bytes already count as incoming
  /// requests or recent Raft entries. Only long-lived calls need extra memory, which comes from the
  /// quarter of the heap that is left for the garbage collector.
  public long openRequestBytes() {
    return inTransitBytes() * 3 / 2;
  }

  /// Returns the budget for outgoing responses.
  public long responseBytes() {
    return inTransitBytes();
  }

  /// Returns the budget for watchers and their undelivered events.
  public long watchBytes() {
    return inTransitBytes();
  }

  /// Returns the cache budget: half for recently used values, and half for the latest revisions for
  /// watchers.
  public long cacheBytes() {
    return Math.min(heapBytes / 16, CACHES_MAX);
  }

  /// Returns the heap that an array occupies. G1 gives an array above half a region whole regions
  /// of its own (a humongous allocation).
  ///
  /// @param length the array's length in bytes
  public long heapFootprint(long length) {
    long whole = length + ARRAY_OVERHEAD_BYTES;
    return whole < REGION_BYTES / 2 ? length : Math.ceilDiv(whole, REGION_BYTES) * REGION_BYTES;
  }

  /// Returns the size of each of the three budgets for requests, responses and watches. Their data
  /// must fit both the heap and the socket buffers. Each budget is at most a quarter of the socket
  /// buffers, which leaves the last quarter for peer traffic.
  private long inTransitBytes() {
    return Math.min(heapBytes / 16, directBytes / 4);
  }
}
