package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.storage.mvcc.index.IndexBytes;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTreeBuilder;
import io.coxswain.server.storage.mvcc.index.KeyTreeEditor;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// Builds the history, key index and counters of an empty store from the records of etcd's `key`
/// bucket. It keeps the live keys in memory, as a member does. Invalid records are rejected with
/// [IllegalArgumentException].
public final class HistoryImport {
  /// The highest accepted revision, low enough that later writes and bumps cannot overflow.
  private static final long REVISION_MAX = 1L << 62;

  private static final int COMPACTION_STEP_RECORDS = 2000;
  private static final byte[] NO_KEY = {};

  private final KeyTreeEditor keys = new KeyTreeEditor(new KeyTreeBuilder().build());
  private final IndexBytes index;
  private final long bump;
  private long compacted;
  private long compactedBytes;
  private Counters counters = Counters.INITIAL;
  private Revision last = Revision.NONE;
  private @Nullable KeyMeta marker;

  /// @param compacted the compacted revision of the source; -1 if never compacted
  /// @param bump added to the last revision, which is then marked as compacted; 0 disables both
  public HistoryImport(MemoryPlan memory, long compacted, long bump) {
    this.index = new IndexBytes(memory);
    this.compacted = compacted;
    this.bump = bump;
  }

  /// Returns the main revision of a key in etcd's `key` bucket.
  public static long revisionOf(ByteString key) {
    return decode(key).revision().main();
  }

  private static HistoryKey decode(ByteString key) {
    byte[] encoded = key.toByteArray();
    require(HistoryKey.isWellFormed(encoded), "a revision is malformed");
    HistoryKey decoded = HistoryKey.decode(encoded);
    require(decoded.revision().main() <= REVISION_MAX, "a revision is too large");
    return decoded;
  }

  /// Adds the next record.
  public void add(StateStore.Batch batch, ByteString revisionKey, KeyValue stored) {
    HistoryKey at = decode(revisionKey);
    long main = at.revision().main();
    // Only a revision marker (the record without a key that `--bump-revision` writes) can have
    // revision 1, because etcdutl bumps an empty store from revision 0.
    boolean isMarker = stored.getSerializedSize() == 0 && !at.tombstone() && main <= compacted;
    require(
        at.revision().compareTo(last) > 0 && (isMarker || main > Counters.INITIAL.revision()),
        "revisions are out of order");
    require(
        bump > 0 || main <= revision() + 1,
        "revisions that were not compacted are missing; --bump-revision with --mark-compacted"
            + " restores the keys without their history");
    if (isMarker) {
      addRevisionMarker(batch, at.revision());
    } else {
      addChange(batch, at, stored);
    }
    last = at.revision();
    if (main <= compacted) {
      compactedBytes = counters.supersededBytes();
    }
  }

  private void addChange(StateStore.Batch batch, HistoryKey at, KeyValue stored) {
    byte[] key = stored.getKey().toByteArray();
    require(key.length > 0, "a record has no key");
    KeyMeta before = keys.get(key);
    KeyMeta meta = toKeyMeta(at, stored);
    counters = HistoryRecord.write(batch, counters, key, before, meta, stored);
    if (!at.tombstone()) {
      keys.put(key, meta);
      if (before == null) {
        index.add(key);
      }
    } else if (before != null) {
      keys.remove(key);
      index.remove(key);
    }
  }

  private static KeyMeta toKeyMeta(HistoryKey at, KeyValue stored) {
    if (at.tombstone()) {
      return KeyMeta.tombstone(at.revision(), stored.getSerializedSize());
    }
    long main = at.revision().main();
    require(
        stored.getModRevision() == main
            && stored.getCreateRevision() <= main
            && stored.getVersion() > 0
            && stored.getVersion() <= REVISION_MAX,
        "a record contradicts its revision");
    return new KeyMeta(
        stored.getCreateRevision(),
        at.revision(),
        stored.getVersion(),
        stored.getLease(),
        stored.getSerializedSize());
  }

  /// Adds a revision marker: the keyless record that `--bump-revision` writes. A marker supersedes
  /// the previous one like a new version of a key. It has no key index entry, so reads never return
  /// it.
  private void addRevisionMarker(StateStore.Batch batch, Revision at) {
    KeyMeta meta = new KeyMeta(at.main(), at, 1, 0, 0);
    counters =
        HistoryRecord.write(batch, counters, NO_KEY, marker, meta, KeyValue.getDefaultInstance());
    batch.delete(Family.KEY_INDEX, IndexKey.encode(NO_KEY, at));
    marker = meta;
  }

  /// Returns the revision imported so far. It is at least the compacted revision, because
  /// compaction may have removed the newest records.
  public long revision() {
    return Math.max(Counters.INITIAL.revision(), Math.max(last.main(), compacted));
  }

  /// Returns the number of live keys.
  public long keyCount() {
    return keys.current().size();
  }

  /// Returns the bytes of memory that a member needs to index the live keys.
  public long indexBytes() {
    return index.usedBytes();
  }

  /// Passes every live key that has a lease to the visitor, with the lease ID.
  public void visitLeasedKeys(ObjLongConsumer<ByteString> visitor) {
    new KeysAtRevision.OfTree(keys.current())
        .visit(
            KeyRange.ALL,
            row -> {
              if (row.meta().lease() != 0) {
                visitor.accept(ByteString.copyFrom(row.key()), row.meta().lease());
              }
              return true;
            });
  }

  /// Bumps the revision, deletes the compacted records and writes the counters. The caller must
  /// have written all its batches.
  public void finish(StateStore store) throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      if (bump > 0) {
        compacted = revision() + bump;
        addRevisionMarker(batch, new Revision(compacted, 0));
        compactedBytes = counters.supersededBytes();
      }
      store.write(batch);
    }
    Revision sweptTo = compactedBytes == 0 ? new Revision(compacted + 1, 0) : Revision.NONE;
    counters =
        counters
            .withRevision(revision())
            .withCompaction(compacted, compactedBytes)
            .sweptTo(sweptTo);
    do {
      try (StateStore.Batch batch = store.newBatch()) {
        if (!counters.isCompactionFinished()) {
          counters =
              Compaction.runStep(store, batch, counters, COMPACTION_STEP_RECORDS, new LongAdder());
        }
        batch.put(Family.META, Counters.key(), counters.encode());
        store.write(batch);
      }
    } while (!counters.isCompactionFinished());
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
