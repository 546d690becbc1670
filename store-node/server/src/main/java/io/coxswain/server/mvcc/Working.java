package io.coxswain.server.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.mvcc.index.IndexBytes;
import io.coxswain.server.mvcc.index.KeyTree;
import io.coxswain.server.mvcc.index.KeyTreeEditor;
import io.coxswain.server.mvcc.index.Revision;
import io.coxswain.server.world.Milestones;
import io.coxswain.server.world.StateStore;
import io.coxswain.server.world.StateStore.Family;
import java.io.UncheckedIOException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The mutable MVCC state: the published state plus the changes applied since. Confined to the
/// applier's thread.
final class Working {
  private static final Logger LOG = LoggerFactory.getLogger(Working.class);

  private Milestones sweepProgress = Milestones.ofRecords();
  private boolean sweepMetDamage;
  private final StateStore store;
  private final History history;
  private final KeyTreeEditor keys;
  private final Pending pending = new Pending();
  private final RangeReader ranges = new RangeReader(this::value);
  private final IndexBytes index;
  private final StoreStats tally;
  private final TenantAccounts tenants;
  private Counters counters;
  private Counters sealed;
  private Published published;
  private @Nullable Txn open;

  /// The store has all changes below this revision, and [#pending] has all above it. The revision
  /// itself may be divided between them.
  private long writtenTo;

  /// @param index the memory estimate, which must already include `keys`
  Working(
      StateStore store,
      History history,
      KeyTree keys,
      IndexBytes index,
      Counters counters,
      StoreStats tally) {
    this.index = index;
    this.tally = tally;
    this.store = store;
    this.history = history;
    this.keys = new KeyTreeEditor(keys);
    this.counters = counters;
    this.sealed = counters;
    this.writtenTo = counters.revision();
    this.published = Published.of(keys, counters);
    this.tenants = new TenantAccounts(store, this.keys, this::counters);
  }

  IndexBytes index() {
    return index;
  }

  Txn begin(StateStore.Batch batch, @Nullable PieceWriter pieces) {
    if (open != null) {
      throw new IllegalStateException("the previous transaction has not ended");
    }
    open = new Txn(this, batch, pieces);
    return open;
  }

  void endTxn(long revision) {
    counters = counters.at(revision);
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

  Pending pending() {
    return pending;
  }

  History history() {
    return history;
  }

  Published published() {
    return published;
  }

  StoreStats tally() {
    return tally;
  }

  void wrote(Counters counted) {
    counters = counted;
  }

  /// Returns the key-value written at a revision, from the pending changes or from the history.
  KeyValue value(Revision revision) {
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
  /// @param now the revision of the open transaction, including its own changes
  <T> T read(long revision, long now, BiFunction<RangeReader, KeysAt, T> reading) {
    long asked = revision <= 0 ? now : revision;
    if (asked == now) {
      return reading.apply(ranges, new KeysAt.OfTree(keys.current()));
    }
    if (asked >= writtenTo) {
      return reading.apply(ranges, new KeysAt.OfTree(pending.rewound(keys.current(), asked)));
    }
    try (StateStore.View view = store.view()) {
      return reading.apply(ranges, new KeysAt.OfIndex(view, asked));
    }
  }

  /// Notes that all records so far have been written in a chunk, the last of them at `revision`.
  void wroteAhead(long revision) {
    writtenTo = revision;
    pending.passTo(history);
  }

  void compact(long revision) {
    if (revision <= counters.compacted()) {
      throw new KvReads.RevisionCompacted(revision, counters.compacted());
    }
    if (revision > counters.revision()) {
      throw new KvReads.RevisionInFuture(revision, counters.revision());
    }
    counters = counters.compactedAt(revision, supersededBytesAt(revision));
    tenants.compact(revision);
  }

  void skipRevisions(long count) {
    counters = counters.at(counters.revision() + count);
    compact(counters.revision());
  }

  private long supersededBytesAt(long revision) {
    if (revision == counters.revision()) {
      return counters.supersededBytes();
    }
    if (revision <= Counters.FRESH.revision()) {
      return 0; // nothing had been written
    }
    return pending.supersededBytesAt(revision).orElseGet(() -> history.supersededBytesAt(revision));
  }

  boolean sweepPending() {
    return !counters.isSwept() && !sweepMetDamage;
  }

  boolean sweep(StateStore.Batch batch, int recordsMax) {
    // A reader may still hold the older state until the compaction has been published.
    if (counters.compacted() == published.compacted() && sweepPending()) {
      try {
        counters = Compaction.step(store, batch, counters, recordsMax, tally.compactedKeys());
      } catch (UncheckedIOException failure) {
        if (StateStore.Damaged.in(failure).isEmpty()) {
          throw failure;
        }
        // Stop compacting but keep applying entries: the deletions only free disk space.
        sweepMetDamage = true;
      }
      if (!sweepPending()) {
        sweepProgress = Milestones.ofRecords();
      } else if (sweepProgress.advance(recordsMax)) {
        LOG.atInfo()
            .addKeyValue("revision", counters.sweptTo().main())
            .addKeyValue("target-revision", counters.compacted())
            .log("still compacting the history");
      }
    }
    return sweepPending();
  }

  void seal(StateStore.Batch batch) {
    if (open != null) {
      throw new IllegalStateException("a transaction has not ended");
    }
    batch.put(Family.META, Counters.key(), counters.encode());
    tenants.seal(batch);
    sealed = counters;
  }

  Published publish() {
    if (!sealed.equals(counters)) {
      throw new IllegalStateException("published without seal: the counters are not in the batch");
    }
    published = Published.of(keys.tree(), counters);
    pending.passTo(history);
    writtenTo = counters.revision();
    return published;
  }
}
