package io.coxswain.server.storage.mvcc;

/// The estimated cost of a read, computed before it runs.
///
/// @param bytes the heap memory needed to build and hold the response
/// @param nanos the CPU time to find the matching keys. It is computed from constants, so a read
///     has the same cost on every machine
public record ReadCost(long bytes, long nanos) {
  /// A limit that no read exceeds.
  public static final ReadCost UNLIMITED = new ReadCost(Long.MAX_VALUE, Long.MAX_VALUE);

  /// The longest that one step of a read may occupy a thread shared with other requests.
  public static final long STEP_NANOS = 2_000_000;

  /// The longest that the reads of one transaction may block the applier.
  public static final long TXN_NANOS = 200_000_000;

  static final long KEY_IN_MEMORY_NANOS = 100;
  static final long KEY_ON_DISK_NANOS = 2_000;
  private static final long VALUE_NANOS = 5_000;
  private static final long VALUE_BYTE_NANOS = 1;

  /// Returns the estimated time to read one value.
  static long nanosOfValue(long storedBytes) {
    return VALUE_NANOS + VALUE_BYTE_NANOS * storedBytes;
  }

  /// Returns how many small records take as long to read as one of this size, which is at least 1.
  static int smallRecordsPer(int storedBytes) {
    return Math.toIntExact(nanosOfValue(storedBytes) / VALUE_NANOS);
  }

  public ReadCost minus(ReadCost spent) {
    return new ReadCost(bytes - spent.bytes, nanos - spent.nanos);
  }
}
