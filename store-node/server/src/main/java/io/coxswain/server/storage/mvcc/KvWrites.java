package io.coxswain.server.storage.mvcc;

import io.coxswain.server.base.world.StateStore;

/// The write interface of the MVCC store. Confined to the applier's thread.
///
/// A group of requests must be applied in this order:
/// ```java
/// try (StateStore.Batch batch = stateStore.newBatch()) {
///   for (Request request : group) {
///     WriteTxn txn = kv.begin(batch);
///     ...                           // put, deleteRange, range
///     List<Change> changes = txn.end();
///   }
///   kv.seal(batch);                 // counters, once, after the last transaction or compaction
///   ...                             // applied index and term, leases: same batch
///   stateStore.write(batch);
///   kv.publish();                   // readers see the whole group at once
/// }
/// ```
public interface KvWrites {

  /// The size of the chunks in which a large transaction is written.
  long CHUNK_BYTES = 1 << 20;

  /// Begins applying one request into a batch.
  WriteTxn begin(StateStore.Batch batch);

  /// Begins a transaction that may change any amount of data, and writes it in chunks if needed.
  WriteTxn beginChunked(StateStore.Batch batch, TxnChunkWriter chunkWriter);

  /// Compacts the history below a revision. Call it between transactions. The next [#seal] stores
  /// the compacted revision, and the next [#publish()] makes it visible. [#compactStep] deletes the
  /// records later.
  ///
  /// @throws KvReads.RevisionCompacted if `revision` is at or below the compacted one, as in etcd
  /// @throws KvReads.RevisionInFuture if it is above the current one
  void compact(long revision);

  /// Bumps the revision by `count` and compacts at the new revision. Call it between transactions.
  void bumpRevision(long count);

  /// Adds deletions of compacted records to a batch, either while idle or along with a group of
  /// entries. No reader can see these records, so members need not progress at the same pace.
  ///
  /// @param recordsMax the number of records after which the scan ends; must be positive. A large
  ///     record counts as several, because the scan reads its value.
  /// @return whether more records remain to be deleted
  boolean compactStep(StateStore.Batch batch, int recordsMax);

  /// Whether [#compactStep] has work.
  boolean isCompactionPending();

  /// Returns the tenants and their usage. [#seal] and [#publish()] store and publish them together
  /// with the keys.
  TenantAccounts tenantAccounts();

  /// Adds the revision and the counters to the batch. Call it before writing the batch; otherwise
  /// [#publish()] throws.
  void seal(StateStore.Batch batch);

  /// Atomically makes all changes so far visible to readers. Call it after the batch is written.
  void publish();

  /// Returns the size of all uncompacted records, which is reported as `dbSize`. Puts and deletions
  /// increase it, and compaction decreases it. It includes unpublished changes and excludes
  /// compacted records that are still on disk. So a quota check gives the same result on all
  /// members after the same commands, however they were batched.
  long logicalBytes();
}
