/// **The state store, implemented with RocksDB.**
///
/// Implements `world.StateStore` for production: column families, atomic batches, read views, flushes and checkpoints.
///
/// - RocksDB's own WAL is disabled, because the Raft WAL serves that purpose. Flushes are atomic across column families, so a crash leaves a
///   consistent state.
/// - The block cache and the memtables together stay within `MemoryBudget`.
/// - No native object is accessed after `close`, even if readers are still running.
///
/// The native library is loaded from `java.library.path` if it is there (the distribution ships it unpacked). Otherwise it is extracted from the jar
/// into `ROCKSDB_SHAREDLIB_DIR` or the temporary directory.
///
/// Start reading at `RocksStateStore`.
@NullMarked
package io.coxswain.server.storage.rocks;

import org.jspecify.annotations.NullMarked;
