package io.coxswain.server.storage.mvcc;

import io.coxswain.server.storage.mvcc.index.KeyTree;

/// The immutable snapshot of the MVCC state that readers see.
///
/// @param compacted the compacted revision; -1 if never compacted
/// @param logicalBytes see [Counters#logicalBytes()]
/// @param compactionFinished whether all compacted records have been deleted
record PublishedKvState(
    KeyTree keys, long revision, long compacted, long logicalBytes, boolean compactionFinished) {

  static PublishedKvState of(KeyTree keys, Counters counters) {
    return new PublishedKvState(
        keys,
        counters.revision(),
        counters.compacted(),
        counters.logicalBytes(),
        counters.isCompactionFinished());
  }
}
