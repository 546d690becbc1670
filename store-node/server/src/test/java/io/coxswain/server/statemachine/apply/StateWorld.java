package io.coxswain.server.statemachine.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestHeader;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.statemachine.lease.LeaseRecords;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.StoreStats;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/// A state machine on a store of its own, fed entry by entry.
public final class StateWorld implements AutoCloseable {
  static final long PROPOSER = 7;
  static final long TERM = 3;
  static final Timing CONFIGURED = new Timing(0, 100_000_000, 1_000_000_000, 0);

  private final RocksStateStores stores;
  private final WaitingClients callers;
  private final UnaryOperator<StateStore> around;
  private final List<String> watched = new ArrayList<>();
  private final StoreStats stats = new StoreStats();
  private StateStore store;
  private MvccStore kv;
  private LeaseStore leases;
  private ReplicatedState state;
  private long requestId;

  public StateWorld(Path directory) throws IOException {
    this(directory, WaitingClients.ALL);
  }

  StateWorld(Path directory, WaitingClients callers) throws IOException {
    this(directory, callers, UnaryOperator.identity());
  }

  /// @param around what is to stand between the state and its store
  StateWorld(Path directory, WaitingClients callers, UnaryOperator<StateStore> around)
      throws IOException {
    this.callers = callers;
    this.around = around;
    stores = new RocksStateStores(directory, new MemoryBudget(1 << 20, 8 << 20));
    open();
  }

  private void open() throws IOException {
    store = around.apply(stores.open("state"));
    kv = MvccStore.open(store, stats, MemoryPlan.DEFAULT, LeaseRecords::reattach);
    leases = new LeaseStore(() -> {}, MemoryPlan.DEFAULT);
    state =
        ReplicatedState.open(
            store,
            kv,
            new ReplicatedState.StateMachineDependencies(
                leases, new Feed(), WorkObserver.NONE, callers),
            CONFIGURED);
  }

  /// Stops as after a clean flush, and starts again.
  void restart() throws IOException {
    store.flush();
    crash();
  }

  /// Puts the state into import mode, as a restore with `--importing` does.
  void beginImport() throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      ImportGate.markFollowing(batch, 0);
      store.write(batch);
    }
    restart();
  }

  /// Makes it a standby, as a restore with `--standby` does.
  void follow(ReplayStart start) throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      StandbyGate.markStandby(batch, start);
      store.write(batch);
    }
    restart();
  }

  StateStore store() {
    return store;
  }

  /// Loses what was not flushed, and starts again.
  void crash() throws IOException {
    store.close();
    open();
  }

  @Override
  public void close() throws IOException {
    store.close();
    stores.close();
  }

  ReplicatedState state() {
    return state;
  }

  public MvccStore kv() {
    return kv;
  }

  StoreStats stats() {
    return stats;
  }

  LeaseStore leases() {
    return leases;
  }

  /// What the watchers were fed, as `revision key`, deletions with a minus.
  List<String> watched() {
    return watched;
  }

  Entry entry(Payload payload) {
    return entry(1, payload);
  }

  Entry entry(int ahead, Payload payload) {
    return new Entry(TERM, state.appliedMetadata().index() + ahead, payload);
  }

  Payload command(UnaryOperator<InternalRaftRequest.Builder> request) {
    RequestHeader header =
        RequestHeader.newBuilder().setID(++requestId).setCoxswainMemberId(PROPOSER).build();
    return new Payload.Command(
        Bytes.wrap(
            request
                .apply(InternalRaftRequest.newBuilder().setHeader(header))
                .build()
                .toByteArray()));
  }

  Outcome apply(UnaryOperator<InternalRaftRequest.Builder> request) {
    return state.apply(List.of(entry(command(request)))).getFirst();
  }

  /// Must be carried out; answers the response.
  public MessageLite done(UnaryOperator<InternalRaftRequest.Builder> request) {
    return applied(request).response();
  }

  Applied applied(UnaryOperator<InternalRaftRequest.Builder> request) {
    Outcome outcome = apply(request);
    if (outcome instanceof Outcome.RequestApplied(long proposer, long id, Applied applied)
        && proposer == PROPOSER
        && id == requestId) {
      return applied;
    }
    throw new AssertionError("expected an answer to " + requestId + ", got " + outcome);
  }

  /// Must be refused; answers why.
  WireError refused(UnaryOperator<InternalRaftRequest.Builder> request) {
    Outcome outcome = apply(request);
    if (outcome instanceof Outcome.Refused(long proposer, long id, WireError error)
        && proposer == PROPOSER
        && id == requestId) {
      return error;
    }
    throw new AssertionError("expected a refusal, got " + outcome);
  }

  public Applied put(String key, String value) {
    return applied(request -> request.setPut(putOf(key, value)));
  }

  public void grant(long id, long ttlSeconds) {
    done(request ->
        request.setLeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds)));
  }

  /// All that lives, as `key=value`.
  List<String> contents() {
    RangeQuery everything =
        new RangeQuery(
            ByteString.copyFrom(new byte[1]),
            ByteString.copyFrom(new byte[1]),
            0,
            0,
            RangeQuery.Order.NONE,
            RangeQuery.Target.KEY,
            false,
            false,
            RangeQuery.Filters.NONE);
    return kv.range(everything).keyValues().stream().map(StateWorld::text).toList();
  }

  static String text(KeyValue keyValue) {
    return keyValue.getKey().toStringUtf8() + "=" + keyValue.getValue().toStringUtf8();
  }

  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  public static PutRequest.Builder putOf(String key, String value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
  }

  static RequestOp putOp(String key, String value) {
    return RequestOp.newBuilder().setRequestPut(putOf(key, value)).build();
  }

  static RequestOp rangeOp(String key, long revision) {
    return RequestOp.newBuilder()
        .setRequestRange(RangeRequest.newBuilder().setKey(bytes(key)).setRevision(revision))
        .build();
  }

  /// A range that validation rejects, and that throws when it is applied.
  static RequestOp invalidRangeOp() {
    return RequestOp.newBuilder()
        .setRequestRange(RangeRequest.newBuilder().setKey(bytes("k")).setSortOrderValue(7))
        .build();
  }

  static RequestOp deleteOp(String key, String rangeEnd) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(
            DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(rangeEnd)))
        .build();
  }

  static Compare valueIs(String key, String value) {
    return Compare.newBuilder()
        .setKey(bytes(key))
        .setTarget(Compare.CompareTarget.VALUE)
        .setValue(bytes(value))
        .build();
  }

  static List<ByteString> keys(String... keys) {
    return Arrays.stream(keys).map(StateWorld::bytes).toList();
  }

  /// Must find everything it is told of already visible to readers.
  private final class Feed implements WatchFeed {
    @Override
    public void onApplied(List<AppliedRevision> revisions) {
      for (AppliedRevision revision : revisions) {
        if (kv.currentRevision() < revision.revision()) {
          throw new AssertionError("watchers hear of revisions that nobody can read");
        }
        revision.changes().stream()
            .map(change ->
                "%d %s%s"
                    .formatted(
                        revision.revision(),
                        change.isDelete() ? "-" : "",
                        change.keyValue().getKey().toStringUtf8()))
            .forEach(watched::add);
      }
    }

    @Override
    public void restartAt(long revision) {
      watched.add(revision + " from the history");
    }
  }
}
