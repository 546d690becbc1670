package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.world.ProgressMilestones;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.IndexBytes;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.KeyTreeEditor;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.UncheckedIOException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The mutable MVCC state: the published state plus the changes applied since. Confined to the
/// applier's thread.
final class MutableKvState {
  private static final Logger LOG = LoggerFactory.getLogger(MutableKvState.class);

  private ProgressMilestones compactionProgress = ProgressMilestones.ofRecords();
  private boolean compactionHitCorruption;
  private final StateStore store;
  private final History history;
  private final KeyTreeEditor keys;
  private final UnpublishedChanges pending = new UnpublishedChanges();
  private final RangeReader ranges = new RangeReader(this::keyValueAt);
  private final IndexBytes index;
  private final StoreStats stats;
  private final TenantAccounts tenants;
  private Counters counters;
  private Counters sealed;
  private PublishedKvState published;
  private @Nullable Txn open;

  /// The boundary between written and pending changes. Lower revisions are in the state store, and
  /// higher ones are in [#pendingChanges]. The changes of this revision may be in either.
  private long writtenTo;

  /// @param index the memory estimate, which must already include `keys`
  MutableKvState(
      StateStore store,
      History history,
      KeyTree keys,
      IndexBytes index,
      Counters counters,
      StoreStats stats) {
    this.index = index;
    this.stats = stats;
    this.store = store;
    this.history = history;
    this.keys = new KeyTreeEditor(keys);
    this.counters = counters;
    this.sealed = counters;
    this.writtenTo = counters.revision();
    this.published = PublishedKvState.of(keys, counters);
    this.tenants = new TenantAccounts(store, this.keys, this::counters);
  }

  IndexBytes indexBytes() {
    return index;
  }

  Txn begin(StateStore.Batch batch, @Nullable TxnChunkWriter chunkWriter) {
    if (open != null) {
      throw new IllegalStateException("the previous transaction has not ended");
    }
    open = new Txn(this, batch, chunkWriter);
    return open;
  }

  void endTxn(long revision) {
    counters = counters.withRevision(revision);
    open = null;
  }

  Counters counters() {
    return counters;
  }

  KeyTreeEditor keys() {
    return keys;
  }

  TenantAccounts tenants() {
    return tenants;
  }

  UnpublishedChanges pendingChanges() {
    return pending;
  }

  History history() {
    return history;
  }

  PublishedKvState publishedState() {
    return published;
  }

  StoreStats stats() {
    return stats;
  }

  void setCounters(Counters updated) {
    counters = updated;
  }

  /// Returns the key-value written at a revision, from the pending changes or from the history.
  KeyValue keyValueAt(Revision revision) {
    KeyValue value = pending.value(revision);
    if (value == null) {
      value = history.find(revision);
    }
    if (value == null) {
      throw StateDamage.fault(
          "revision %s is in the index but not in the history".formatted(revision));
    }
    return value;
  }

  /// Reads the keys as they were at a revision.
  ///
  /// @param revision 0 or less for the current revision
  /// @param currentRevision the revision of the open transaction, including its own changes
  <T> T read(
      long revision, long currentRevision, BiFunction<RangeReader, KeysAtRevision, T> reading) {
    long readRevision = revision <= 0 ? currentRevision : revision;
    if (readRevision == currentRevision) {
      return reading.apply(ranges, new KeysAtRevision.OfTree(keys.current()));
    }
    if (readRevision >= writtenTo) {
      return reading.apply(
          ranges, new KeysAtRevision.OfTree(pending.rewind(keys.current(), readRevision)));
    }
    try (StateStore.View view = store.view()) {
      return reading.apply(ranges, new KeysAtRevision.OfIndex(view, readRevision));
    }
  }

  /// Notes that all records so far have been written in a chunk, the last of them at `revision`.
  void onChunkWritten(long revision) {
    writtenTo = revision;
    pending.drainTo(history);
  }

  void compact(long revision) {
    if (revision <= counters.compacted()) {
      throw new KvReads.RevisionCompacted(revision, counters.compacted());
    }
    if (revision > counters.revision()) {
      throw new KvReads.RevisionInFuture(revision, counters.revision());
    }
    counters = counters.withCompaction(revision, supersededBytesAt(revision));
    tenants.compact(revision);
  }

  void bumpRevision(long count) {
    counters = counters.withRevision(counters.revision() + count);
    compact(counters.revision());
  }

  private long supersededBytesAt(long revision) {
    if (revision == counters.revision()) {
      return counters.supersededBytes();
    }
    if (revision <= Counters.INITIAL.revision()) {
      return 0; // no record exists at the initial revision
    }
    return pending.supersededBytesAt(revision).orElseGet(() -> history.supersededBytesAt(revision));
  }

  boolean isCompactionPending() {
    return !counters.isCompactionFinished() && !compactionHitCorruption;
  }

  boolean compactStep(StateStore.Batch batch, int recordsMax) {
    // Delete records only after the compaction is published. Until then, readers may still use
    // them.
    if (counters.compacted() == published.compacted() && isCompactionPending()) {
      try {
        counters = Compaction.runStep(store, batch, counters, recordsMax, stats.compactedKeys());
      } catch (UncheckedIOException failure) {
        if (StateStore.Damaged.findIn(failure).isEmpty()) {
          throw failure;
        }
        // Stop compacting but keep applying entries: the deletions only free disk space.
        compactionHitCorruption = true;
      }
      if (!isCompactionPending()) {
        compactionProgress = ProgressMilestones.ofRecords();
      } else if (compactionProgress.addWork(recordsMax)) {
        LOG.atInfo()
            .addKeyValue("revision", counters.sweptTo().main())
            .addKeyValue("target-revision", counters.compacted())
            .log("still compacting the history");
      }
    }
    return isCompactionPending();
  }

  void seal(StateStore.Batch batch) {
    if (open != null) {
      throw new IllegalStateException("a transaction has not ended");
    }
    batch.put(Family.META, Counters.key(), counters.encode());
    tenants.writeTotals(batch);
    sealed = counters;
  }

  PublishedKvState publish() {
    if (!sealed.equals(counters)) {
      throw new IllegalStateException("published without seal: the counters are not in the batch");
    }
    published = PublishedKvState.of(keys.snapshot(), counters);
    pending.drainTo(history);
    writtenTo = counters.revision();
    return published;
  }
}
