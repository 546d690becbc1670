package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.ProgressMilestones;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.storage.mvcc.index.IndexBytes;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.KeyTreeBuilder;
import io.coxswain.server.storage.mvcc.index.Revision;
import io.coxswain.server.storage.mvcc.index.Varints;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The multi-version key-value store, built on a state store.
///
/// This example, which `MvccStoreLifeTest` runs, shows the records of a key `a` that is put at
/// revisions 2 and 3, deleted at 4 and put again at 5:
/// ```
/// HISTORY    2.0   created 2 version 1             KEY_INDEX  a 5.0   created 5 version 1
///            3.0   created 2 version 2, was 2.0               a 4.0   deleted
///            4.0t  deleted, was 3.0                           a 3.0   created 2 version 2
///            5.0   created 5 version 1                        a 2.0   created 2 version 1
/// ```
/// A read at the current revision finds `a 5.0` in the in-memory tree, and the value under `5.0` in
/// the history. A read at 3 seeks `a 3` in the key index. Compacting at 3 removes 2.0, which 3.0
/// replaced. Compacting at 4 also removes 3.0, but keeps the tombstone for watchers that start at
/// that revision. Compacting at 5 keeps only 5.0.
///
/// A put writes two entries and copies one leaf of the tree. Reading n current keys takes n point
/// reads by revision, and counting costs O(log n). A read at an older revision either undoes the
/// later changes in a copy of the tree, or scans the key index over the range, including deleted
/// keys. A compaction scans the records written since the previous one. Startup scans the key index
/// once.
///
/// There is one writer thread ([KvWrites]) and any number of readers. Readers see the last
/// published state and hold no lock. A reader notices a concurrent compaction when a record that it
/// needs is missing.
public final class MvccStore implements KvReads, KvWrites {
  private static final Logger LOG = LoggerFactory.getLogger(MvccStore.class);

  private final StateStore store;
  private final History history;
  private final RecentTrees recent;
  private final MutableKvState working;
  private final OpenScans scans = new OpenScans();
  private final PageCounts pages = new PageCounts();
  private final RangeReader currentReader = new RangeReader(this::currentValue, pages);
  private volatile PublishedKvState published;
  private volatile TenantSpace tenantSpace;

  private MvccStore(
      StateStore store,
      KeyTreeBuilder loaded,
      IndexBytes index,
      Counters counters,
      long cacheBytesMax,
      StoreStats stats)
      throws IOException {
    KeyTree keys = loaded.build();
    this.store = store;
    this.published = PublishedKvState.of(keys, counters);
    this.history = new History(store, new ValueCache(cacheBytesMax), () -> published.compacted());
    this.recent = new RecentTrees(history, index);
    this.working = new MutableKvState(store, history, keys, index, counters, stats);
    working.tenants().load();
    this.tenantSpace = working.tenants().publish(keys);
  }

  /// Opens the MVCC store, reading the whole key index. An empty store starts at revision 1.
  public static MvccStore open(StateStore store) throws IOException {
    return open(store, new StoreStats(), MemoryPlan.DEFAULT, LeaseRepair.NONE);
  }

  /// Like [#open(StateStore)], and adds the store's statistics to `stats`.
  ///
  /// @param memory the budget for the key index and the value cache; RocksDB's block cache is
  ///     separate
  public static MvccStore open(
      StateStore store, StoreStats stats, MemoryPlan memory, LeaseRepair leases)
      throws IOException {
    Counters counters = Counters.decode(store.get(Family.META, Counters.key()));
    UnfinishedTxn.rollBack(store, counters.revision(), leases);
    IndexBytes index = new IndexBytes(memory);
    long cacheBytes = memory.cacheBytes() / 2;
    return new MvccStore(store, loadKeyIndex(store, index), index, counters, cacheBytes, stats);
  }

  private static KeyTreeBuilder loadKeyIndex(StateStore store, IndexBytes index)
      throws IOException {
    KeyTreeBuilder builder = new KeyTreeBuilder();
    ProgressMilestones progress = ProgressMilestones.ofRecords();
    byte[] previous = {};
    try (StateStore.View view = store.view();
        Cursor cursor = view.scanUncached(Family.KEY_INDEX, new byte[0], Optional.empty())) {
      while (cursor.next()) {
        if (progress.addWork(1)) {
          LOG.atInfo()
              .addKeyValue("records", progress.workDone())
              .log("still loading the key index");
        }
        byte[] entry = cursor.key();
        if (previous.length > 0 && IndexKey.haveSameKey(entry, previous)) {
          continue; // an older revision of the same key
        }
        byte[] key = IndexKey.keyOf(entry);
        previous = entry;
        KeyMeta newest = KeyMeta.readFrom(new Varints.Reader(cursor.value(), 0));
        if (!newest.isTombstone()) {
          builder.append(key, newest);
          index.add(key);
        }
      }
    }
    return builder;
  }

  @Override
  public boolean visitSizes(@Nullable ByteString afterKey, SizeVisitor visitor) {
    KeyRange span =
        afterKey == null ? KeyRange.ALL : KeyRange.ALL.startingAfter(afterKey.toByteArray());
    return new KeysAtRevision.OfTree(published.keys())
        .visit(
            span, row -> visitor.visit(ByteString.copyFrom(row.key()), row.meta().storedBytes()));
  }

  @Override
  public long currentRevision() {
    return published.revision();
  }

  @Override
  public long compactedRevision() {
    return Math.max(0, published.compacted());
  }

  @Override
  public boolean wasCompacted() {
    return published.compacted() >= 0;
  }

  /// Returns the number of live keys.
  public long keyCount() {
    return published.keys().size();
  }

  /// Returns the approximate memory used by the index of live keys. Thread-safe.
  public long indexBytes() {
    return working.indexBytes().usedBytes();
  }

  /// Returns the size of the key-value cache. Thread-safe.
  public long cachedBytes() {
    return history.cachedBytes();
  }

  /// Returns [#logicalBytes()] as of the last publish, which is reported as `dbSize`. Thread-safe.
  public long publishedLogicalBytes() {
    return published.logicalBytes();
  }

  /// Whether all compacted records have been deleted. Thread-safe.
  public boolean isCompactionFinished() {
    return published.compactionFinished();
  }

  @Override
  public KvRangeResult range(RangeQuery query, ReadCost max) {
    return read(query, (reader, keys, now) -> reader.read(query, keys, now, max));
  }

  @Override
  public RangeScan scan(RangeQuery query, long heldBytesMax) {
    while (true) {
      PublishedKvState now = published;
      requireReadable(query.revision(), now);
      StateStore.View view = store.view();
      try {
        requireNotCompacted(query.revision(), published);
        if (published.compacted() <= now.revision()) {
          return scans.add(scan(query, heldBytesMax, now, view));
        }
        // A compaction has removed this state's revision, so retry with the newest published state.
        view.close();
      } catch (RuntimeException failed) {
        view.close();
        throw failed;
      }
    }
  }

  private RangeScan scan(
      RangeQuery query, long heldBytesMax, PublishedKvState now, StateStore.View view) {
    boolean current = query.revision() <= 0 || query.revision() == now.revision();
    KeysAtRevision keys =
        current ? new KeysAtRevision.OfTree(now.keys()) : historicalKeys(view, query, now);
    return new RangeReader(revision -> history.readForScan(view, revision), pages)
        .scan(query, keys, now.revision(), heldBytesMax, view);
  }

  @Override
  public ReadCost estimateCost(RangeQuery query, ReadCost max) {
    return read(query, (reader, keys, _) -> reader.estimateCost(query, keys, max));
  }

  @Override
  public boolean visit(RangeQuery query, Predicate<KeyValue> visitor) {
    return read(query, (reader, keys, _) -> reader.visit(query, keys, visitor));
  }

  @Override
  public long estimateVisitNanos(RangeQuery query, long nanosMax) {
    return read(query, (reader, keys, _) -> reader.estimateVisitNanos(query, keys, nanosMax));
  }

  /// A read operation on the keys of one revision.
  private interface Reading<T> {
    /// @param now the store's current revision
    T read(RangeReader reader, KeysAtRevision keys, long now);
  }

  private <T> T read(RangeQuery query, Reading<T> reading) {
    while (true) {
      PublishedKvState now = published;
      requireReadable(query.revision(), now);
      try {
        return query.revision() <= 0 || query.revision() == now.revision()
            ? reading.read(currentReader, new KeysAtRevision.OfTree(now.keys()), now.revision())
            : readHistorical(query, now, reading);
      } catch (CompactedDuringRead e) {
        // A history record is missing. If this state's revision was compacted during the read,
        // retry with the newest published state. Otherwise the store is corrupt.
        if (published.compacted() <= now.revision()) {
          throw StateDamage.fault(
              "a history record at or before revision %d is missing".formatted(now.revision()));
        }
      }
    }
  }

  private <T> T readHistorical(RangeQuery query, PublishedKvState now, Reading<T> reading) {
    try (StateStore.View view = store.view()) {
      // A compaction is published before its records are deleted. So if this check passes, the view
      // contains the revision.
      requireNotCompacted(query.revision(), published);
      RangeReader inView = new RangeReader(revision -> history.read(view, revision), pages);
      return reading.read(inView, historicalKeys(view, query, now), now.revision());
    }
  }

  private KeysAtRevision historicalKeys(
      StateStore.View view, RangeQuery query, PublishedKvState now) {
    KeyRange span = KeyRange.of(query.key(), query.rangeEnd());
    KeyTree then =
        recent.isCheaperThanIndex(span, query.revision(), now)
            ? recent.treeAt(view, query.revision(), now)
            : null;
    return then == null
        ? new KeysAtRevision.OfIndex(view, query.revision())
        : new KeysAtRevision.OfTree(then);
  }

  /// Starts a scan of the whole state store.
  ///
  /// @param reader takes ownership of the view, and must not throw
  public <S extends Scan> S scanStore(Function<StateStore.View, S> reader) {
    return scans.add(reader.apply(store.view()));
  }

  /// Closes every scan, so that the state store can be closed.
  public void closeScans() {
    scans.closeAll();
  }

  private KeyValue currentValue(Revision revision) {
    KeyValue found = history.find(revision);
    if (found == null) {
      throw new CompactedDuringRead();
    }
    return found;
  }

  private static void requireReadable(long revision, PublishedKvState now) {
    if (revision > now.revision()) {
      throw new RevisionInFuture(revision, now.revision());
    }
    requireNotCompacted(revision, now);
  }

  private static void requireNotCompacted(long revision, PublishedKvState now) {
    if (revision > 0 && revision < now.compacted()) {
      throw new RevisionCompacted(revision, now.compacted());
    }
  }

  /// Returns the changes from a revision up to the current one, for a watcher that is catching up.
  ///
  /// @param fromRevision the first revision; the cursor is empty if it is above the current one
  /// @throws RevisionCompacted if it is below the compacted revision
  public ChangeCursor changesFrom(long fromRevision) {
    PublishedKvState now = published;
    StateStore.View view = store.view();
    try {
      requireNotCompacted(Math.max(1, fromRevision), published);
      return new HistoryCursor(
          history::previousKeyValue, view, Math.max(0, fromRevision), now.revision(), view::close);
    } catch (RuntimeException e) {
      view.close();
      throw e;
    }
  }

  /// Opens a scan of one revision, for a watcher that is sent its events in several steps.
  ///
  /// @throws RevisionCompacted if it is below the compacted revision
  public RevisionScan scanRevision(long revision) {
    StateStore.View view = store.view();
    // Read this after the view is taken, so that the view holds whatever is not compacted by now.
    long compacted = published.compacted();
    if (revision < compacted) {
      view.close();
      throw new RevisionCompacted(revision, compacted);
    }
    boolean hasPrevious = revision > compacted;
    HistoryCursor.PreviousValues values =
        (key, main, previous) ->
            hasPrevious ? history.previousKeyValueIn(view, key, main, previous) : Optional.empty();
    return scans.add(
        new RevisionScan(
            revision,
            hasPrevious,
            from -> new HistoryCursor(values, view, from, from, () -> {}),
            view::close));
  }

  /// Computes HashKV by reading the whole history up to a revision.
  ///
  /// @param revision the last revision to hash; 0 for the current one
  /// @throws RevisionCompacted if it is below the compacted revision
  /// @throws RevisionInFuture if it is above the current revision
  public KvHashResult hash(long revision) {
    while (true) {
      PublishedKvState now = published;
      try (StateStore.View view = store.view()) {
        if (published.compacted() != now.compacted()) {
          continue; // a concurrent compaction may have removed records that the hash needs
        }
        if (revision > now.revision()) {
          throw new RevisionInFuture(revision, now.revision());
        }
        requireNotCompacted(revision, now);
        long hashRevision = revision <= 0 ? now.revision() : revision;
        int hash = new KvHash(view, now, hashRevision).compute();
        return new KvHashResult(hash, now.compacted(), hashRevision, now.revision());
      }
    }
  }

  @Override
  public WriteTxn begin(StateStore.Batch batch) {
    return working.begin(batch, null);
  }

  @Override
  public WriteTxn beginChunked(StateStore.Batch batch, TxnChunkWriter chunkWriter) {
    return working.begin(batch, chunkWriter);
  }

  @Override
  public void compact(long revision) {
    working.compact(revision);
  }

  @Override
  public void bumpRevision(long count) {
    working.bumpRevision(count);
  }

  @Override
  public boolean compactStep(StateStore.Batch batch, int recordsMax) {
    return working.compactStep(batch, recordsMax);
  }

  @Override
  public boolean isCompactionPending() {
    return working.isCompactionPending();
  }

  @Override
  public void seal(StateStore.Batch batch) {
    working.seal(batch);
  }

  @Override
  public void publish() {
    published = working.publish();
    recent.evictIfStale(published.revision());
    tenantSpace = working.tenants().publish(published.keys());
  }

  @Override
  public TenantAccounts tenantAccounts() {
    return working.tenants();
  }

  /// Returns the tenants and their usage as of the last publish. Thread-safe.
  public TenantSpace tenantSpace() {
    return tenantSpace;
  }

  @Override
  public long logicalBytes() {
    return working.counters().logicalBytes();
  }

  /// Signals that compaction deleted a record during a read. It is used for control flow, so it has
  /// no stack trace.
  private static final class CompactedDuringRead extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CompactedDuringRead() {
      super("the revision was compacted during the read", null, false, false);
    }
  }
}
