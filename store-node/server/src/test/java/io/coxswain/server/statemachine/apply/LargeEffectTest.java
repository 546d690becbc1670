package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Small requests that write much. The reference applies the same puts with their values spelled
/// out, one entry at a time, which needs no piece.
class LargeEffectTest {
  private static final int KEYS = 12;
  private static final String VALUE = "v".repeat(300_000);
  private static final long OLD_LEASE = 5;
  private static final long NEW_LEASE = 6;
  private static final long PRIMARY = 0xea;

  /// The revision after [#fill].
  private static final long FILLED = KEYS + 2;

  @TempDir private Path directory;

  @Test
  void aTransactionAfterOtherEntriesSurvivesACrashAtEveryPiece() throws IOException {
    crashAtEveryWrite(
        false,
        requests(List.of(txn(LargeEffectTest::move))),
        requests(List.of(txn(LargeEffectTest::rewrite))));
  }

  @Test
  void aReplayedBatchSurvivesACrashAtEveryPiece() throws IOException {
    crashAtEveryWrite(
        true,
        List.of(replay(requests(singlePuts(LargeEffectTest::move)))),
        requests(singlePuts(LargeEffectTest::rewrite)));
  }

  @Test
  void aTransactionReadsEveryRevisionBetweenItsPieces() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      fill(world);
      TxnRequest.Builder txn = txn(LargeEffectTest::move).getTxn().toBuilder();
      for (long revision : new long[] {FILLED, FILLED + 1, 0}) {
        txn.addSuccess(StateWorld.rangeOp("k0", revision));
      }
      List<Outcome> outcomes =
          applyAll(world, entries(world, List.of(put(rewrite(0)), request().setTxn(txn).build())));

      var response =
          (TxnResponse) ((Outcome.RequestApplied) outcomes.getLast()).result().response();
      assertThat(response.getResponsesList().subList(KEYS, KEYS + 3))
          .extracting(read -> read.getResponseRange().getKvs(0).getModRevision())
          .containsExactly(2L, FILLED + 1, FILLED + 2);
    }
  }

  @Test
  void aGroupEndsWhenItsEntriesHaveWrittenMuch() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      fill(world);
      List<Entry> entries =
          entries(world, IntStream.range(0, 100).mapToObj(i -> put(move(i % KEYS))).toList());

      assertThat(world.state().apply(entries))
          .hasSizeLessThanOrEqualTo((int) ApplyGroup.BYTES_MAX / VALUE.length() + 1);
      assertThat(world.watched())
          .as("single puts stay live events")
          .last()
          .asString()
          .contains(" k");
    }
  }

  @Test
  void aGroupEndsWhenItsEntriesHaveReadMuch() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      fill(world);
      InternalRaftRequest read =
          request().setTxn(TxnRequest.newBuilder().addSuccess(StateWorld.rangeOp("k0", 0))).build();
      List<Entry> entries = entries(world, IntStream.range(0, 100).mapToObj(_ -> read).toList());

      assertThat(world.state().apply(entries))
          .hasSizeLessThanOrEqualTo((int) ApplyGroup.BYTES_MAX / VALUE.length() + 1);
    }
  }

  /// The caches count only the put, and the rest of its entry can be much larger.
  @Test
  void aCachedPutSharesNoMemoryWithItsTransaction() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      TxnRequest txn =
          TxnRequest.newBuilder()
              .addSuccess(StateWorld.putOp("small", "1"))
              .addFailure(StateWorld.putOp("large", VALUE))
              .build();
      byte[] entry = InternalRaftRequest.newBuilder().setTxn(txn).build().toByteArray();
      var _ = world.state().apply(List.of(world.entry(new Payload.Command(Bytes.wrap(entry)))));

      Arrays.fill(entry, (byte) 0);

      assertThat(world.kv().cachedBytes()).isPositive();
      assertThat(world.contents()).containsExactly("small=1");
    }
  }

  private void crashAtEveryWrite(
      boolean standby, List<InternalRaftRequest> requests, List<InternalRaftRequest> spelledOut)
      throws IOException {
    List<String> reference;
    try (StateWorld world = new StateWorld(directory.resolve("reference"))) {
      fill(world);
      spelledOut.forEach(request -> world.done(builder -> builder.mergeFrom(request)));
      assertThat(world.watched()).noneMatch(line -> line.contains("from the history"));
      reference = replicated(world);
    }
    CrashingStore store = new CrashingStore();
    try (StateWorld world =
        new StateWorld(directory.resolve("w"), WaitingClients.ALL, store::around)) {
      fill(world);
      if (standby) {
        world.follow(ReplayStart.newBuilder().setIncarnation(PRIMARY).setIndex(1).build());
      }
      List<String> before = stored(world);
      List<Entry> entries = entries(world, requests);
      int pieces = 0;
      for (; ; pieces++) {
        store.crashAfter(pieces);
        try {
          assertThat(world.state().apply(entries)).isNotEmpty();
          break;
        } catch (RuntimeException failed) {
          assertThat(Throwables.getRootCause(failed)).isInstanceOf(CrashingStore.Crash.class);
        }
        assertThat(world.kv().currentRevision()).as("for readers").isEqualTo(FILLED);
        world.crash();
        assertThat(stored(world)).as("after %d pieces", pieces).isEqualTo(before);
      }
      assertThat(pieces).as("writes").isGreaterThanOrEqualTo(3);
      store.crashAfter(Integer.MAX_VALUE);
      var _ = applyAll(world, entries);
      assertThat(replicated(world)).isEqualTo(reference);
      world.restart();
      assertThat(replicated(world)).as("after a restart").isEqualTo(reference);
    }
  }

  /// Surrounds the moves with writes that must not happen twice, and with a compaction at a
  /// revision that is not published yet.
  private static List<InternalRaftRequest> requests(List<InternalRaftRequest> moves) {
    List<InternalRaftRequest> all = new ArrayList<>();
    all.add(request().setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName("role")).build());
    all.add(request().setLeaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(60)).build());
    all.add(put(putOf("short-lived", "x").setLease(7)));
    for (String key : List.of("short-lived", "leased")) {
      all.add(request().setDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key))).build());
    }
    all.addAll(moves);
    all.add(
        request().setCompaction(CompactionRequest.newBuilder().setRevision(FILLED + 3)).build());
    all.add(put(putOf("leased", "again").setLease(OLD_LEASE)));
    return all;
  }

  private static void fill(StateWorld world) {
    world.grant(OLD_LEASE, 60);
    world.grant(NEW_LEASE, 60);
    for (int i = 0; i < KEYS; i++) {
      PutRequest.Builder put = rewrite(i).setLease(OLD_LEASE);
      var _ = world.done(request -> request.setPut(put));
    }
    var _ = world.done(request -> request.setPut(putOf("leased", "x").setLease(OLD_LEASE)));
  }

  private static PutRequest.Builder move(int key) {
    return putOf("k" + key, "").setIgnoreValue(true).setLease(NEW_LEASE);
  }

  private static PutRequest.Builder rewrite(int key) {
    return putOf("k" + key, VALUE).setLease(NEW_LEASE);
  }

  private static InternalRaftRequest.Builder request() {
    return InternalRaftRequest.newBuilder();
  }

  private static InternalRaftRequest put(PutRequest.Builder put) {
    return request().setPut(put).build();
  }

  private static List<InternalRaftRequest> singlePuts(IntFunction<PutRequest.Builder> puts) {
    return IntStream.range(0, KEYS).mapToObj(puts).map(LargeEffectTest::put).toList();
  }

  private static InternalRaftRequest txn(IntFunction<PutRequest.Builder> puts) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int i = 0; i < KEYS; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(puts.apply(i)));
    }
    return request().setTxn(txn).build();
  }

  private static InternalRaftRequest replay(List<InternalRaftRequest> requests) {
    List<ByteString> entries = requests.stream().map(InternalRaftRequest::toByteString).toList();
    return request()
        .setCoxswainStandby(
            StandbyChange.newBuilder()
                .setReplay(
                    StandbyChange.Replay.newBuilder()
                        .setIncarnation(PRIMARY)
                        .setFirstIndex(2)
                        .addAllEntries(entries)))
        .build();
  }

  private static List<Entry> entries(StateWorld world, List<InternalRaftRequest> requests) {
    List<Entry> entries = new ArrayList<>();
    for (InternalRaftRequest request : requests) {
      entries.add(
          world.entry(entries.size() + 1, world.command(builder -> builder.mergeFrom(request))));
    }
    return entries;
  }

  /// Applies those that are not applied yet.
  private static List<Outcome> applyAll(StateWorld world, List<Entry> entries) {
    long applied = world.state().appliedMetadata().index();
    return world.state().applyAll(entries.stream().filter(one -> one.index() > applied).toList());
  }

  /// What all members must agree on.
  private static List<String> replicated(StateWorld world) throws IOException {
    List<String> all = stored(world, Family.LEASE, Family.AUTH);
    all.add("hash " + world.kv().hash(0));
    all.add("bytes " + world.kv().logicalBytes());
    all.add(
        "attached " + world.leases().keysOf(OLD_LEASE).size() + " " + world.leases().memoryBytes());
    return all;
  }

  private static List<String> stored(StateWorld world) throws IOException {
    return stored(world, Family.values());
  }

  private static List<String> stored(StateWorld world, Family... families) throws IOException {
    List<String> all = new ArrayList<>();
    try (StateStore.View view = world.store().view()) {
      for (Family family : families) {
        try (StateStore.Cursor cursor = view.scan(family, new byte[0], Optional.empty())) {
          while (cursor.next()) {
            String key = HexFormat.of().formatHex(cursor.key());
            all.add(family + " " + key + " " + Arrays.hashCode(cursor.value()));
          }
        }
      }
    }
    return all;
  }
}
