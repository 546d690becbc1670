package io.coxswain.server.cluster.state;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.tenant.TenantMeters;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.MetadataRecords;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.StandbyGate;
import io.coxswain.server.statemachine.apply.StateMachine;
import io.coxswain.server.statemachine.apply.WorkObserver;
import io.coxswain.server.statemachine.auth.AuthReads;
import io.coxswain.server.statemachine.auth.AuthRequirement;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.lease.LeaseRecords;
import io.coxswain.server.statemachine.watch.PastChanges;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.HistoryExport;
import io.coxswain.server.storage.mvcc.KvHashResult;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.coxswain.server.storage.mvcc.ReadCost;
import io.coxswain.server.storage.mvcc.RevisionScan;
import io.coxswain.server.storage.mvcc.Scan;
import io.coxswain.server.storage.mvcc.StoreStats;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// This member's applied state. Installing a snapshot switches the underlying directory, which is
/// transparent to readers and the applier. Any thread may read. Only the applier may apply, replace
/// and close.
public final class AppliedState implements StateMachine, KvReads, PastChanges, AutoCloseable {
  /// The size reported for an empty store: four 4 KiB pages for membership, versions and alarms. An
  /// empty etcd database, which has a page for each bucket, has the same size.
  private static final long EMPTY_DB_BYTES = 4 * 4096;

  private final StateStore.Opener opener;
  private final ReplicatedState.StateMachineDependencies neighbours;
  private final Timing configured;
  private final MemoryPlan memory;
  private final LongAdder ranges = new LongAdder();
  private final StoreStats stats = new StoreStats();
  private volatile Open open;
  private volatile boolean replacing;

  private record Open(String directory, StateStore store, MvccStore kv, ReplicatedState state) {}

  /// @param directory the state directory to open
  /// @param configured the timeouts to use until the cluster has replicated any
  /// @param memory the memory budget for keys and cached values
  public AppliedState(
      StateStore.Opener opener,
      String directory,
      ReplicatedState.StateMachineDependencies neighbours,
      Timing configured,
      MemoryPlan memory) {
    this.memory = memory;
    this.opener = opener;
    this.neighbours = neighbours;
    this.configured = configured;
    this.open = openAtStartup(directory);
  }

  private Open openAtStartup(String directory) {
    try {
      return open(directory);
    } catch (Disk.NoSpace full) {
      throw new StoreFault(
          FaultCode.STATE_WRITE_FAILED,
          "The state store in %s cannot be opened".formatted(directory),
          "the disk is full: " + full.getMessage(),
          "No data is lost. Free disk space, then restart the member.",
          full);
    } catch (IOException unreadable) {
      throw StateFaults.openFailedFault(directory, unreadable);
    } catch (UncheckedIOException unreadable) {
      throw StateFaults.openFailedFault(directory, unreadable);
    }
  }

  private Open open(String directory) throws IOException {
    StateStore store = opener.open(directory);
    MvccStore kv = MvccStore.open(store, stats, memory, LeaseRecords::reattach);
    return new Open(directory, store, kv, ReplicatedState.open(store, kv, neighbours, configured));
  }

  /// Switches to the state in another directory. Reads in progress on the old state end safely.
  void replace(String directory) throws IOException {
    replacing = true;
    Open old = open;
    Open next = open(directory);
    next.state.auth().inheritTokens(old.state.auth());
    if (old.state.auth().isEnabled() && !next.state.auth().isEnabled()) {
      authRequirement().onAuthDisabled();
    }
    open = next;
    neighbours.watchers().onAuthChanged();
    neighbours.watchers().restartAt(open.kv.currentRevision());
    old.kv.closeScans();
    old.store.close();
    replacing = false;
  }

  @Override
  public AppliedMetadata appliedMetadata() {
    return open.state.appliedMetadata();
  }

  @Override
  public List<Outcome> apply(List<Entry> group) {
    return open.state.apply(group);
  }

  @Override
  public boolean runCompactionStep() {
    return open.state.runCompactionStep();
  }

  @Override
  public KvRangeResult range(RangeQuery query, ReadCost max) {
    ranges.increment();
    return open.kv.range(query, max);
  }

  @Override
  public RangeScan scan(RangeQuery query, long heldBytesMax) {
    ranges.increment();
    return open.kv.scan(query, heldBytesMax);
  }

  @Override
  public ReadCost estimateCost(RangeQuery query, ReadCost max) {
    return open.kv.estimateCost(query, max);
  }

  @Override
  public boolean visit(RangeQuery query, Predicate<KeyValue> visitor) {
    return open.kv.visit(query, visitor);
  }

  @Override
  public long estimateVisitNanos(RangeQuery query, long nanosMax) {
    return open.kv.estimateVisitNanos(query, nanosMax);
  }

  @Override
  public boolean visitSizes(@Nullable ByteString after, SizeVisitor visitor) {
    return open.kv.visitSizes(after, visitor);
  }

  @Override
  public long currentRevision() {
    return open.kv.currentRevision();
  }

  @Override
  public long compactedRevision() {
    return open.kv.compactedRevision();
  }

  @Override
  public boolean wasCompacted() {
    return open.kv.wasCompacted();
  }

  @Override
  public ChangeCursor openCursor(long revision) {
    return open.kv.changesFrom(revision);
  }

  @Override
  public RevisionScan scanRevision(long revision) {
    return withState(current -> current.kv.scanRevision(revision));
  }

  public KvHashResult hash(long revision) {
    WorkObserver.Timer timer = neighbours.work().timeHash();
    KvHashResult result = open.kv.hash(revision);
    timer.stop(true);
    return result;
  }

  /// Opens a scan of the current store; see [MvccStore#scanStore]. Thread-safe.
  public <S extends Scan> S scanStore(Function<StateStore.View, S> reader) {
    return withState(current -> current.kv.scanStore(reader));
  }

  /// The state directory in use. Installing a snapshot changes it.
  public String directory() {
    return open.directory;
  }

  public CoordinationRecord coordination() {
    return open.state.coordination();
  }

  public ClusterRole role() {
    return open.state.role();
  }

  /// Reads the role and the revision from one consistent view. Thread-safe.
  public StandbyStatus standbyStatus() throws IOException {
    return withState(current -> {
      try (StateStore.View view = current.store.view()) {
        return StandbyGate.status(
            StandbyGate.load(view),
            new HistoryExport(view).revision(),
            MetadataRecords.load(view, configured).features());
      }
    });
  }

  /// An applied index, and the revision and feature level after it.
  public record Position(long index, long revision, ClusterLevel features) {}

  /// Reads the position from one consistent view. Thread-safe.
  public Position position() throws IOException {
    return withState(current -> {
      try (StateStore.View view = current.store.view()) {
        AppliedMetadata applied = MetadataRecords.load(view, configured);
        return new Position(
            applied.index(), new HistoryExport(view).revision(), applied.features());
      }
    });
  }

  public List<AlarmMember> alarms() {
    return open.state.alarms();
  }

  /// The users and roles in force.
  public AuthReads auth() {
    return open.state.auth();
  }

  public AuthRequirement authRequirement() {
    return neighbours.authRequirement();
  }

  public TenantMeters tenantMeters() {
    return neighbours.tenantMeters();
  }

  public TenantSpace tenantSpace() {
    return open.kv.tenantSpace();
  }

  public long leaseCount(Tenant tenant) {
    return neighbours.leases().countOf(tenant);
  }

  public String clusterVersion() {
    return open.state.clusterVersion();
  }

  /// The number of range reads since the start, excluding those in write transactions.
  public long rangeCount() {
    return ranges.sum();
  }

  /// Whether a snapshot is currently replacing the state.
  public boolean isReplacing() {
    return replacing;
  }

  /// The store's operation counters since the start.
  public StoreStats stats() {
    return stats;
  }

  /// The memory used by keys, leases, users and roles.
  public long indexBytes() {
    return open.kv.indexBytes()
        + neighbours.leases().memoryBytes()
        + open.state.auth().memoryBytes();
  }

  /// The memory used by cached values, which can be read again from disk.
  public long cachedBytes() {
    return open.kv.cachedBytes();
  }

  public long keyCount() {
    return open.kv.keyCount();
  }

  /// etcd's `dbSize`: a logical size that is the same on every member. It is never 0, because
  /// clients divide by it (etcdctl 3.7 does, in `endpoint status`).
  public long dbSizeBytes() {
    return EMPTY_DB_BYTES + open.kv.publishedLogicalBytes();
  }

  public long bytesOnDisk() {
    return withState(current -> current.store.sizeBytes());
  }

  /// Estimates the size of the deleted data that is still in the files. Returns 0 while a
  /// compaction is still deleting, and underestimates if values compress well.
  public long deletedBytes() {
    return withState(current -> {
      long inFiles = current.store.sizeBytes() - current.store.unflushedBytes();
      return current.kv.isCompactionFinished()
          ? Math.max(0, inFiles - current.kv.publishedLogicalBytes())
          : 0;
    });
  }

  /// An upper bound on the bytes that a flush would write.
  public long unflushedBytes() {
    return withState(current -> current.store.unflushedBytes());
  }

  /// Limits the disk space for file compactions; see [StateStore#allowCompactions(long)].
  /// Thread-safe.
  public void allowCompactions(long bytes) throws IOException {
    withStore(store -> store.allowCompactions(bytes));
  }

  /// Rewrites the store's files; see [StateStore#compact()]. It blocks, and is thread-safe.
  void compactFiles() throws IOException {
    withStore(StateStore::compact);
  }

  /// Makes everything applied before the call durable. It blocks, and is thread-safe.
  public void flush() throws IOException {
    withStore(StateStore::flush);
  }

  /// Copies the whole state to a new directory. It blocks, and is thread-safe.
  public void checkpoint(String directory) throws IOException {
    withStore(store -> store.checkpoint(directory));
  }

  private interface StateStoreAction {
    void run(StateStore store) throws IOException;
  }

  private void withStore(StateStoreAction action) throws IOException {
    var _ =
        this.<Open, IOException>withState(current -> {
          action.run(current.store);
          return current;
        });
  }

  private interface OpenStateFunction<T, E extends Exception> {
    T apply(Open open) throws E;
  }

  /// Runs a function on the current state. If a snapshot has just replaced and closed that state,
  /// retries on the new one.
  @SuppressWarnings("ReferenceEquality")
  private <T, E extends Exception> T withState(OpenStateFunction<T, E> function) throws E {
    while (true) {
      Open current = open;
      try {
        return function.apply(current);
      } catch (IllegalStateException closed) {
        if (current == open) {
          throw closed;
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    open.kv.closeScans();
    open.store.close();
  }
}
