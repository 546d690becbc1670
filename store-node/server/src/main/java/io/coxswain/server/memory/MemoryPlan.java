package io.coxswain.server.memory;

/// The memory of one member, divided once: the limit into heap, direct memory, RocksDB and a reserve, and the heap further. The
/// first two are options of the JVM, so a launcher has to know them before the member starts. For the default pod of 768 MiB, in MiB:
/// ```
/// limit 768 = heap 352 + its tables 35 + direct 96 + RocksDB 96 + code, classes and stacks 150 + reserve 38
/// heap  352 = key index 117 + log tail 58 + requests, answers, watches, caches 22 each + 88 for the collector
/// ```
///
/// @param limitBytes what the process may take in all: its cgroup's limit, or the machine's memory
/// @param heapBytes the largest heap (`-Xmx`)
/// @param directBytes the most direct memory (`-XX:MaxDirectMemorySize`): the buffers of sockets
public record MemoryPlan(long limitBytes, long heapBytes, long directBytes) {
  private static final long MIB = 1L << 20;

  /// What a pod gets that says nothing of memory.
  public static final MemoryPlan DEFAULT = forLimit(768);

  /// Code, classes and stacks.
  private static final long JVM_MIB = 150;

  /// From 32 GiB on, the JVM doubles the size of references and cannot use the AOT cache. This heap holds about 100 million keys.
  private static final long HEAP_MIB_MAX = 31 << 10;

  /// G1's region (`-XX:G1HeapRegionSize`). By default it grows with the heap, until the young generation has only six.
  public static final long REGION_BYTES = MIB;

  /// The heap that an entry takes while its payload is only in the WAL.
  private static final long HELD_ENTRY_BYTES = 64;

  /// A longer tail would only spare reads of the log.
  private static final long LOG_TAIL_MAX = 128 * MIB;

  /// What surrounds the bytes of an array that grows with a request: its header, and numbers beside a key.
  private static final long AROUND_AN_ARRAY = 128;

  /// What caches hold beyond this saves nothing measurable.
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

  /// Sockets and RocksDB get an eighth each, a twentieth stays free, and G1 needs a tenth of the heap for its tables. The heap is
  /// the rest, between 64 MiB and 31 GiB.
  ///
  /// @param limitMib what the process may take in all
  /// @throws IllegalArgumentException below 64 MiB
  public static MemoryPlan forLimit(long limitMib) {
    long direct = Math.clamp(limitMib / 8, 64, 512);
    long rest = limitMib - limitMib / 20 - direct - rocksBytes(limitMib * MIB) / MIB - JVM_MIB;
    return of(limitMib * MIB, Math.clamp(rest * 10 / 11, 64, HEAP_MIB_MAX) * MIB, direct * MIB);
  }

  /// The largest young generation (`-XX:MaxNewSize`).
  public long youngBytes() {
    return Math.min(heapBytes / 4, 96 * MIB);
  }

  /// RocksDB's caches and memtables, outside of the heap.
  public long rocksBytes() {
    return rocksBytes(limitBytes);
  }

  private static long rocksBytes(long limitBytes) {
    return Math.clamp(limitBytes / 8, 64 * MIB, 1024 * MIB);
  }

  /// The size of the process when the heap, the sockets' buffers and RocksDB are full. Their minimums add up to more than a limit below 342 MiB.
  public long neededBytes() {
    return heapBytes + directBytes + rocksBytes() + JVM_MIB * MIB;
  }

  /// Promised to nobody: for what none of the other parts has foreseen.
  public long reserveBytes() {
    return limitBytes / 20;
  }

  /// Keys with their metadata, and leases. When they fill it the cluster takes no more of them.
  public long keyIndexBytes() {
    return heapBytes / 3;
  }

  /// Entries that consensus keeps whole; older ones are on disk.
  public long logTailBytes() {
    return Math.min(heapBytes / 6, LOG_TAIL_MAX);
  }

  /// The most entries that a leader keeps in its WAL for a member that receives a snapshot. They borrow from the collector's quarter.
  public long heldEntriesMax() {
    return heapBytes / 16 / HELD_ENTRY_BYTES;
  }

  /// Requests on their way in.
  public long requestBytes() {
    return inTransit();
  }

  /// Requests whose calls are still open. This is a ceiling and not a further share: under ordinary load the same bytes are in the
  /// request share or the log tail. Only calls that stay open take them from the collector's quarter.
  public long openRequestBytes() {
    return inTransit() * 3 / 2;
  }

  /// Answers on their way out.
  public long answerBytes() {
    return inTransit();
  }

  /// Events on their way to watchers.
  public long watchBytes() {
    return inTransit();
  }

  /// Values that were read or written lately, and the latest revisions for watchers: half each.
  public long cacheBytes() {
    return Math.min(heapBytes / 16, CACHES_MAX);
  }

  /// What an array takes on the heap. G1 gives those beyond half a region whole regions, which nothing else can use.
  ///
  /// @param length in bytes
  public long onHeap(long length) {
    long whole = length + AROUND_AN_ARRAY;
    return whole < REGION_BYTES / 2 ? length : Math.ceilDiv(whole, REGION_BYTES) * REGION_BYTES;
  }

  /// On the heap first, then in the sockets' buffers: it has to fit both, and a quarter of those is for the other members.
  private long inTransit() {
    return Math.min(heapBytes / 16, directBytes / 4);
  }
}
