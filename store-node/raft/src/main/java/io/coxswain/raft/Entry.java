package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

import java.util.List;

/// An entry of the Raft log, uniquely identified by `(term, index)`.
///
/// @param term the term of the leader that appended it; at least 1, and non-decreasing along a log
/// @param index its position in the log; consecutive, starting at 1
/// @param payload its content
public record Entry(long term, long index, Payload payload) {
  /// The overhead of an entry in memory and on the wire, rounded up.
  private static final int OVERHEAD_BYTES = 24;

  public Entry {
    Checks.require(term > 0, "term must be > 0", term);
    Checks.require(index > 0, "index must be > 0", index);
    requireNonNull(payload, "payload is null");
  }

  /// The size of this entry for all of the core's byte limits.
  public int sizeBytes() {
    return sizeBytesOf(payload);
  }

  public static long sizeBytesOf(List<Entry> entries) {
    long sum = 0;
    for (Entry entry : entries) {
      sum += entry.sizeBytes();
    }
    return sum;
  }

  /// The size of an entry with this payload.
  static int sizeBytesOf(Payload payload) {
    return OVERHEAD_BYTES + payload.sizeBytes();
  }
}
