package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.limits.tenant.TenantFixtures.limits;
import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static io.coxswain.server.statemachine.apply.StateWorld.deleteOp;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static io.coxswain.server.statemachine.apply.StateWorld.putOp;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.backup.ExportedStore;
import io.coxswain.server.cluster.backup.LoadedSnapshot;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.txn.RangeTranslation;
import io.coxswain.server.storage.mvcc.HistoryExport;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random commands on three copies of a state. One applies them singly and never restarts. One applies them in groups, sweeps at other
/// times and crashes. One is restored from snapshot files and replays the log. All must agree with each other and with a recount.
class TenantAccountingTest {
  private static final int ROUNDS = 40;
  private static final int REVISION_KEY_BYTES = 17;
  private static final List<String> PREFIXES = List.of("", "a", "a/", "a/x", "b/", "c");
  private static final List<String> USERS = List.of("ann", "bob", "eve");

  private final List<Entry> log = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final Map<Long, String> leaseOwners = new HashMap<>();
  private final Random random = new Random();
  private StateWorld steady;
  private StateWorld crashing;
  private StateStore replicaStore;
  private LoadedSnapshot replica;

  @BeforeEach
  void open(@TempDir Path first, @TempDir Path second) throws IOException {
    steady = new StateWorld(first);
    crashing = new StateWorld(second);
    restoreReplica();
    apply(request ->
        request.setCoxswainFeatureLevel(
            FeatureLevelChange.newBuilder().setLevel(2).setIncarnation(1)));
  }

  @AfterEach
  void close() throws IOException {
    steady.close();
    crashing.close();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void usageEqualsARecountEverywhere(long seed) throws IOException {
    random.setSeed(seed);
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = random.nextInt(40); i >= 0; i--) {
        switch (random.nextInt(20)) {
          case 0 ->
              compact(
                  random.nextLong(
                      steady.kv().compactedRevision(), steady.kv().currentRevision() + 1));
          case 1, 2 -> changeRandomTenant();
          default -> write();
        }
      }
      compare(random.nextInt(8) == 0);
    }
    assertThat(outcomes)
        .anyMatch(outcome ->
            outcome instanceof Outcome.Refused refused && refused.error() == WireError.NO_SPACE);
  }

  static LongStream seeds() {
    return Seeds.asked(2);
  }

  @Test
  void aLongHistoryIsCountedInStepsBetweenOtherCommands() throws IOException {
    random.setSeed(1);
    List<Long> endsOfSteps = new ArrayList<>();
    for (int step = 0; step < 3; step++) {
      write(50);
      apply(request -> request.setPut(putOf("a/large", "v".repeat(8 << 20))));
      endsOfSteps.add(steady.kv().currentRevision());
    }
    write(50);
    change(TenantChange.newBuilder().setPut(tenant("first", "a/")));
    change(TenantChange.newBuilder().setCountHistory(true));
    change(TenantChange.newBuilder().setPut(tenant("second", "")));
    write(50);
    compare(true);
    // Between the revisions that the two tenants have reached.
    compact(endsOfSteps.getFirst() + 10);

    for (int step = 0; step < 3; step++) {
      assertThat(steady.kv().tenantSpace().isCountingHistory()).isTrue();
      change(TenantChange.newBuilder().setCountHistory(true));
      write(20);
      compare(false);
    }

    assertThat(steady.kv().tenantSpace().isCountingHistory()).isFalse();
    compact(endsOfSteps.getLast() + 10);
    compare(false);
  }

  @Test
  void aDeletionThatIsWrittenInPiecesIsCounted() throws IOException {
    random.setSeed(1);
    change(TenantChange.newBuilder().setPut(tenant("t", "a/")));
    TxnRequest.Builder many = TxnRequest.newBuilder();
    IntStream.range(0, 5000).forEach(i -> many.addSuccess(putOp("a/" + i, "")));
    apply(request -> request.setTxn(many));
    apply(request -> request.setDeleteRange(deleteOp("a", "b").getRequestDeleteRange()));
    assertThat(steady.watched().getLast()).endsWith("from the history");
    compare(false);

    compact(steady.kv().currentRevision());
    compare(true);
  }

  private void write(int times) {
    IntStream.range(0, times).forEach(_ -> write());
  }

  private void write() {
    long lease = 1L + random.nextInt(8);
    String value = "v".repeat(random.nextInt(300));
    switch (random.nextInt(12)) {
      case 0 ->
          apply(request -> request.setDeleteRange(deleteOp(key(), key()).getRequestDeleteRange()));
      case 1 ->
          apply(request ->
              request.setTxn(
                  TxnRequest.newBuilder()
                      .addSuccess(putOp(key(), value))
                      .addSuccess(deleteOp(key(), "\0"))
                      .addSuccess(putOp(key() + "t", value))));
      case 2 ->
          apply(request -> request.setPut(putOf(key(), "").setIgnoreValue(true).setLease(lease)));
      case 3, 4 -> grant(lease, pick(USERS));
      case 5 -> {
        apply(request -> request.setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease)));
        leaseOwners.remove(lease);
      }
      default -> apply(request -> request.setPut(putOf(key(), value)));
    }
  }

  private void grant(long lease, String user) {
    apply(request ->
        request
            .setHeader(request.getHeader().toBuilder().setUsername(user).setAuthRevision(1))
            .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(60)));
    if (outcomes.getLast() instanceof Outcome.RequestApplied) {
      leaseOwners.put(lease, user);
    }
  }

  private void changeRandomTenant() {
    // Each name is a prefix of the next, as their records' keys would be without a separator.
    String name = pick(List.of("t", "t/", "t/1"));
    Tenant.Builder tenant =
        tenant(name, pick(PREFIXES), pick(PREFIXES))
            .addUsers(pick(USERS))
            .setModeValue(random.nextInt(2))
            .setLimits(
                limits()
                    .setBytes(random.nextInt(8000))
                    .setKeys(random.nextInt(10))
                    .setLeases(random.nextInt(3)));
    change(
        random.nextInt(6) == 0
            ? TenantChange.newBuilder().setDelete(name)
            : TenantChange.newBuilder().setPut(tenant));
  }

  private String key() {
    return pick(PREFIXES) + random.nextInt(3);
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void change(TenantChange.Builder change) {
    apply(request -> request.setCoxswainTenant(change));
  }

  private void compact(long revision) {
    apply(request -> request.setCompaction(CompactionRequest.newBuilder().setRevision(revision)));
  }

  private void apply(UnaryOperator<InternalRaftRequest.Builder> request) {
    log.add(steady.entry(steady.command(request)));
    outcomes.addAll(steady.state().apply(List.of(log.getLast())));
  }

  /// Brings the other two copies up to date, and compares all three.
  private void compare(boolean restoreAgain) throws IOException {
    switch (random.nextInt(10)) {
      case 0 -> crashing.crash();
      case 1 -> crashing.restart();
      case 2 -> crashing.state().runCompactionStep();
      default -> {}
    }
    int applied = (int) crashing.state().appliedMetadata().index();
    assertThat(crashing.state().applyAll(log.subList(applied, log.size())))
        .isEqualTo(outcomes.subList(applied, log.size()));
    if (restoreAgain) {
      restoreReplica();
    }
    replica.apply(
        log.stream()
            .skip(replica.index())
            .map(entry ->
                switch (entry.payload()) {
                  case Payload.Command(var bytes) -> ByteString.copyFrom(bytes.unwrap());
                  default -> throw new AssertionError(entry);
                })
            .toList());
    assertThat(replica.revision()).isEqualTo(steady.kv().currentRevision());
    LeaseStore replicaLeases = new LeaseStore(() -> {}, MemoryPlan.DEFAULT);
    try (StateStore.View view = replicaStore.view()) {
      replicaLeases.load(view);
    }

    Map<Tenant, TenantSpace.Usage> expected = usage(steady.kv());
    assertThat(usage(crashing.kv())).isEqualTo(expected);
    assertThat(usage(MvccStore.open(replicaStore))).isEqualTo(expected);
    for (var entry : expected.entrySet()) {
      Tenant tenant = entry.getKey();
      long leases = leaseOwners.values().stream().filter(tenant.getUsersList()::contains).count();
      assertThat(List.of(steady.leases(), crashing.leases(), replicaLeases))
          .allSatisfy(store -> assertThat(store.countOf(tenant)).isEqualTo(leases));
      if (!entry.getValue().counting()) {
        assertThat(entry.getValue().keys()).isEqualTo(keysAt(tenant, 0).count());
        assertThat(entry.getValue().liveBytes()).isEqualTo(bytesAt(tenant, 0));
        assertThat(entry.getValue().bytes()).isEqualTo(recountBytes(tenant));
      }
    }
  }

  private void restoreReplica() throws IOException {
    byte[] file = new ExportedStore(crashing.kv()::scanStore).snapshot();
    replicaStore = ExportedStore.emptyStore();
    replica =
        new LoadedSnapshot(ExportedStore.fileOf(file), replicaStore, MemoryPlan.DEFAULT, () -> {});
  }

  private static Map<Tenant, TenantSpace.Usage> usage(MvccStore kv) {
    return Maps.toMap(kv.tenantSpace().tenants().all(), kv.tenantSpace()::usageOf);
  }

  /// The keys as of the compacted revision, and every record that was written since.
  private long recountBytes(Tenant tenant) throws IOException {
    long compacted = Math.max(1, steady.kv().compactedRevision());
    long bytes = bytesAt(tenant, compacted);
    try (StateStore.View view = replicaStore.view();
        StateStore.Cursor records = new HistoryExport(view).scanRecords()) {
      while (records.next()) {
        KeyValue record = KeyValue.parseFrom(HistoryExport.toEtcdValue(records.value()));
        if (ByteBuffer.wrap(records.key()).getLong() > compacted && covers(tenant, record)) {
          bytes += records.key().length + record.getSerializedSize();
        }
      }
    }
    return bytes;
  }

  private long bytesAt(Tenant tenant, long revision) {
    return keysAt(tenant, revision)
        .mapToLong(found -> REVISION_KEY_BYTES + found.getSerializedSize())
        .sum();
  }

  private Stream<KeyValue> keysAt(Tenant tenant, long revision) {
    RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(bytes("\0"))
            .setRangeEnd(bytes("\0"))
            .setRevision(revision)
            .build();
    return steady.kv().range(RangeTranslation.toQuery(all)).keyValues().stream()
        .filter(found -> covers(tenant, found));
  }

  private static boolean covers(Tenant tenant, KeyValue record) {
    return tenant.getPrefixesList().stream().anyMatch(record.getKey()::startsWith);
  }
}
