package io.coxswain.server.storage.mvcc;

import java.util.concurrent.atomic.LongAdder;

/// Counters since the store was opened. They are only reported and affect no behaviour.
///
/// @param compactedKeys the number of key revisions that compaction deleted
/// @param putBytes the total size of the keys and values that were put
public record StoreStats(LongAdder compactedKeys, LongAdder putBytes) {
  public StoreStats() {
    this(new LongAdder(), new LongAdder());
  }
}
