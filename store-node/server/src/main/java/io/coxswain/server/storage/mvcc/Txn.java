package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The implementation of [WriteTxn]. At most one is open at a time.
final class Txn implements WriteTxn {
  private final MutableKvState working;
  private final @Nullable TxnChunkWriter chunkWriter;
  private final long startRevision;

  /// The changes that have not been written in a chunk.
  private final List<Change> changes = new ArrayList<>(2);

  private StateStore.Batch batch;
  private long changesWritten;
  private boolean ended;

  /// @param chunkWriter null to keep the whole transaction in memory
  Txn(MutableKvState working, StateStore.Batch batch, @Nullable TxnChunkWriter chunkWriter) {
    this.working = working;
    this.batch = batch;
    this.chunkWriter = chunkWriter;
    this.startRevision = working.counters().revision();
  }

  @Override
  public long revision() {
    return changes.isEmpty() && changesWritten == 0 ? startRevision : startRevision + 1;
  }

  private Revision nextRevision() {
    return new Revision(startRevision + 1, changesWritten + changes.size());
  }

  @Override
  public void checkReadable(long revision) {
    if (revision == 0) {
      return;
    }
    if (revision > revision()) {
      throw new KvReads.RevisionInFuture(revision, revision());
    }
    if (revision < working.counters().compacted()) {
      throw new KvReads.RevisionCompacted(revision, working.counters().compacted());
    }
  }

  @Override
  public Optional<KeyValue> get(ByteString key) {
    KeyMeta meta = working.keys().get(key.toByteArray());
    return meta == null ? Optional.empty() : Optional.of(working.keyValueAt(meta.modRevision()));
  }

  @Override
  public KvRangeResult range(RangeQuery query) {
    checkReadable(Math.max(0, query.revision()));
    return working.read(
        query.revision(),
        revision(),
        (reader, keys) -> reader.read(query, keys, revision(), ReadCost.UNLIMITED));
  }

  @Override
  public ReadCost estimateCost(RangeQuery query, ReadCost max) {
    checkReadable(Math.max(0, query.revision()));
    return working.read(
        query.revision(), revision(), (reader, keys) -> reader.estimateCost(query, keys, max));
  }

  @Override
  public boolean visit(RangeQuery query, Predicate<KeyValue> visitor) {
    checkReadable(Math.max(0, query.revision()));
    return working.read(
        query.revision(), revision(), (reader, keys) -> reader.visit(query, keys, visitor));
  }

  @Override
  public Optional<KeyValue> put(
      ByteString key, ByteString value, long lease, boolean wantPrevious) {
    checkOpen();
    writeChunkIfFull();
    byte[] keyBytes = key.toByteArray();
    KeyMeta before = working.keys().get(keyBytes);
    Revision revision = nextRevision();
    KeyValue stored =
        KeyValue.newBuilder()
            .setKey(key)
            .setCreateRevision(before == null ? revision.main() : before.createRevision())
            .setModRevision(revision.main())
            .setVersion(before == null ? 1 : before.version() + 1)
            .setValue(value)
            .setLease(lease)
            .build();
    KeyMeta meta =
        new KeyMeta(
            stored.getCreateRevision(),
            revision,
            stored.getVersion(),
            lease,
            stored.getSerializedSize());
    Optional<KeyValue> previous = wantPrevious ? valueOf(before) : Optional.empty();
    writeRecord(keyBytes, before, meta, stored);
    working.stats().putBytes().add((long) key.size() + value.size());
    working.keys().put(keyBytes, meta);
    if (before == null) {
      working.indexBytes().add(keyBytes);
    } else {
      working.indexBytes().recordChange(keyBytes);
    }
    add(newChange(revision, false, stored, before, previous));
    return previous;
  }

  @Override
  public Deleted deleteRange(ByteString key, ByteString rangeEnd, boolean wantPrevious) {
    checkOpen();
    List<KeyValue> previous = new ArrayList<>();
    long deleted = 0;
    KeyRange remaining = KeyRange.of(key, rangeEnd);
    for (List<KeysAtRevision.Row> rows = nextKeys(remaining);
        !rows.isEmpty();
        rows = nextKeys(remaining)) {
      for (KeysAtRevision.Row row : rows) {
        writeChunkIfFull();
        Optional<KeyValue> old = wantPrevious ? valueOf(row.meta()) : Optional.empty();
        old.ifPresent(previous::add);
        delete(row, old);
      }
      deleted += rows.size();
      remaining = remaining.startingAfter(rows.getLast().key());
    }
    return new Deleted(deleted, previous);
  }

  private List<KeysAtRevision.Row> nextKeys(KeyRange remaining) {
    return remaining.isEmpty()
        ? List.of()
        : new KeysAtRevision.OfTree(working.keys().current()).nextBatch(remaining, _ -> true);
  }

  private void delete(KeysAtRevision.Row row, Optional<KeyValue> previous) {
    Revision revision = nextRevision();
    ByteString key = UnsafeByteOperations.unsafeWrap(row.key());
    KeyValue stored = KeyValue.newBuilder().setKey(key).build();
    writeRecord(
        row.key(), row.meta(), KeyMeta.tombstone(revision, stored.getSerializedSize()), stored);
    working.keys().remove(row.key());
    working.indexBytes().remove(row.key());
    KeyValue eventKeyValue = stored.toBuilder().setModRevision(revision.main()).build();
    add(newChange(revision, true, eventKeyValue, row.meta(), previous));
  }

  /// Writes the buffered changes if the chunk is full. It is called before each change rather than
  /// after it, so that a single change is never chunked.
  private void writeChunkIfFull() {
    if (chunkWriter != null && chunkWriter.isFull()) {
      batch = chunkWriter.write(List.copyOf(changes));
      working.onChunkWritten(revision());
      changesWritten += changes.size();
      changes.clear();
    }
  }

  private void add(Change change) {
    changes.add(change);
    if (chunkWriter != null) {
      chunkWriter.addToChunkSize(change);
    }
  }

  @Override
  public List<Change> end() {
    checkOpen();
    ended = true;
    working.endTxn(revision());
    return List.copyOf(changes);
  }

  private void writeRecord(byte[] key, @Nullable KeyMeta before, KeyMeta meta, KeyValue stored) {
    Counters counters = HistoryRecord.write(batch, working.counters(), key, before, meta, stored);
    long superseded = counters.supersededBytes() - working.counters().supersededBytes();
    working.tenants().recordChange(stored.getKey(), before, meta, superseded);
    working.setCounters(counters);
    working
        .pendingChanges()
        .add(
            new UnpublishedChanges.Entry(
                meta.modRevision(), key, before, counters.supersededBytes()),
            stored);
  }

  private Change newChange(
      Revision revision,
      boolean delete,
      KeyValue eventKeyValue,
      @Nullable KeyMeta before,
      Optional<KeyValue> previous) {
    if (before == null) {
      return new Change(revision, delete, eventKeyValue, Optional::empty);
    }
    if (before.modRevision().main() == revision.main()) {
      return new Change(
          revision, delete, eventKeyValue, before, 0, previousValueLoader(eventKeyValue, before));
    }
    KeyValue inMemory = previous.orElse(working.pendingChanges().value(before.modRevision()));
    return inMemory == null
        ? new Change(
            revision, delete, eventKeyValue, before, 0, previousValueLoader(eventKeyValue, before))
        : new Change(
            revision,
            delete,
            eventKeyValue,
            before,
            before.storedBytes(),
            () -> Optional.of(inMemory));
  }

  private Supplier<Optional<KeyValue>> previousValueLoader(KeyValue eventKeyValue, KeyMeta before) {
    // The lambda must not capture this transaction, which would retain all of its changes.
    History history = working.history();
    return () ->
        history.previousKeyValue(
            eventKeyValue.getKey(), eventKeyValue.getModRevision(), before.modRevision());
  }

  private Optional<KeyValue> valueOf(@Nullable KeyMeta meta) {
    return meta == null ? Optional.empty() : Optional.of(working.keyValueAt(meta.modRevision()));
  }

  private void checkOpen() {
    if (ended) {
      throw new IllegalStateException("the transaction has ended");
    }
  }
}
