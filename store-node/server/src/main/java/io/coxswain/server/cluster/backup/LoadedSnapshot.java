package io.coxswain.server.cluster.backup;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.raftpb.EntryType;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.wire.PayloadCodec;
import io.coxswain.server.base.wire.UnreadableEntry;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.apply.KeyChange;
import io.coxswain.server.statemachine.apply.ReplayStarts;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.WaitingClients;
import io.coxswain.server.statemachine.apply.WorkObserver;
import io.coxswain.server.statemachine.lease.LeaseRecords;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import io.coxswain.server.storage.mvcc.KvHashResult;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.StoreStats;
import io.coxswain.server.storage.mvcc.TenantAccounts;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A snapshot file loaded into a state store, with a member's state machine for applying further
/// entries.
public final class LoadedSnapshot implements Replica {
  /// Placeholder Raft timeouts for the state machine. Their epoch is 0, so they do not affect how
  /// any entry is applied.
  private static final Timing UNUSED = new Timing(0, 100_000_000, 1_000_000_000, 0);

  private final StateStore store;
  private final MvccStore kv;
  private final ReplicatedState state;
  private final Closeable resources;

  /// @param store an empty store
  /// @param resources closed when this object is closed
  public LoadedSnapshot(Disk.File source, StateStore store, MemoryPlan memory, Closeable resources)
      throws IOException {
    SnapshotFile file = SnapshotFile.open(source, false);
    SnapshotImport.Summary content = SnapshotImport.run(file, store, memory, 0);
    TenantAccounts.restore(store, content.tenants());
    ReplayStart start = content.start();
    try (StateStore.Batch batch = store.newBatch()) {
      ReplayStarts.put(batch, ReplicatedState.readAppliedMetadata(store, UNUSED), start);
      store.write(batch);
    }
    this(store, memory, resources);
  }

  /// @param store a store that already holds a state
  LoadedSnapshot(StateStore store, MemoryPlan memory, Closeable resources) throws IOException {
    this.store = store;
    this.resources = resources;
    this.kv = MvccStore.open(store, new StoreStats(), memory, LeaseRecords::reattach);
    this.state =
        ReplicatedState.open(
            store,
            kv,
            new ReplicatedState.StateMachineDependencies(
                new LeaseStore(() -> {}, memory),
                new NoWatchers(),
                WorkObserver.NONE,
                new WaitingClients((_, _) -> false, 0)),
            UNUSED);
  }

  @Override
  public long index() {
    return state.appliedMetadata().index();
  }

  @Override
  public long revision() {
    return kv.currentRevision();
  }

  @Override
  public HashKVResponse hash(long revision) {
    KvHashResult answer = kv.hash(Math.max(revision, kv.compactedRevision()));
    return HashKVResponse.newBuilder()
        .setHash(answer.hash())
        .setCompactRevision(answer.compactRevision())
        .setHashRevision(answer.hashRevision())
        .build();
  }

  @Override
  public void visitKeys(ByteString key, ByteString rangeEnd, Predicate<KeyValue> visitor) {
    var _ = kv.visit(RangeQuery.ofRange(key, rangeEnd), visitor);
  }

  @Override
  public void apply(List<ByteString> entries) throws IOException {
    applyEntries(decode(entries));
    // Compact after each batch, or a long replay would keep all its MVCC history on disk.
    finishCompaction();
  }

  @Override
  public void applyWithObserver(List<ByteString> entries, Consumer<Change> observer)
      throws IOException {
    state.applyWithObserver(decode(entries), change -> observer.accept(toReplicaChange(change)));
    finishCompaction();
  }

  private static Change toReplicaChange(KeyChange change) {
    String request = change.cause().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new Change(change.event(), change.user(), request);
  }

  private List<Entry> decode(List<ByteString> entries) throws IOException {
    List<Entry> group = new ArrayList<>();
    for (ByteString data : entries) {
      long index = index() + group.size() + 1;
      try {
        group.add(
            new Entry(1, index, PayloadCodec.decode(EntryType.EntryNormal, data.toByteArray())));
      } catch (UnreadableEntry damaged) {
        throw new IOException("entry %d cannot be read".formatted(index), damaged);
      }
    }
    return group;
  }

  void applyEntries(List<Entry> entries) {
    var _ = state.applyAll(entries);
  }

  private void finishCompaction() {
    for (boolean more = true; more; ) {
      more = state.runCompactionStep();
    }
  }

  @Override
  public void save(OutputStream file) throws IOException {
    // Finish compacting, so that the same point in time always yields the same file and cluster ID.
    finishCompaction();
    Deque<SnapshotResponse> blobs = new ArrayDeque<>();
    SnapshotExport export = new SnapshotExport(blobs::add);
    try (StateScan scan = new StateScan(store.view(), UNUSED)) {
      for (boolean done = false; !done; ) {
        done = export.step(scan);
        while (!blobs.isEmpty()) {
          blobs.remove().getBlob().writeTo(file);
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }

  private static final class NoWatchers implements WatchFeed {
    @Override
    public void onApplied(List<AppliedRevision> revisions) {}

    @Override
    public void restartAt(long revision) {}
  }
}
