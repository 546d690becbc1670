package io.coxswain.server.statemachine.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.coxswain.server.storage.mvcc.ReadCost;
import io.coxswain.server.storage.mvcc.WriteTxn;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyTxnTest {
  @TempDir private Path directory;
  private RocksStateStores stores;
  private StateStore store;
  private MvccStore kv;

  @BeforeEach
  void open() throws IOException {
    stores = new RocksStateStores(directory, new MemoryBudget(1 << 20, 8 << 20));
    store = stores.open("state");
    kv = MvccStore.open(store);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    stores.close();
  }

  @Test
  void isOneOfRangesOnly() {
    RequestOp put = RequestOp.newBuilder().setRequestPut(PutRequest.getDefaultInstance()).build();
    RequestOp delete =
        RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.getDefaultInstance())
            .build();
    RequestOp nested =
        RequestOp.newBuilder().setRequestTxn(TxnRequest.getDefaultInstance()).build();
    assertThat(ReadOnlyTxn.isReadOnly(TxnRequest.getDefaultInstance())).isTrue();
    assertThat(ReadOnlyTxn.isReadOnly(txn(range("a", 0)).build())).isTrue();
    for (RequestOp other : new RequestOp[] {put, delete, nested}) {
      assertThat(ReadOnlyTxn.isReadOnly(txn(range("a", 0), other).build())).isFalse();
      assertThat(ReadOnlyTxn.isReadOnly(txn(range("a", 0)).addFailure(other).build())).isFalse();
    }
  }

  @Test
  void isSerializableIfEveryRangeIs() {
    RequestOp serializable =
        RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setSerializable(true))
            .build();
    assertThat(ReadOnlyTxn.isSerializable(txn(serializable).build())).isTrue();
    assertThat(ReadOnlyTxn.isSerializable(txn(serializable, range("a", 0)).build())).isFalse();
    assertThat(ReadOnlyTxn.isSerializable(txn().build())).isFalse();
  }

  @Test
  void answersTheBranchThatItsConditionChooses() throws IOException {
    put("a", "1");
    put("b", "2");
    Compare condition =
        Compare.newBuilder()
            .setKey(bytes("a"))
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(bytes("1"))
            .build();
    TxnRequest.Builder request = txn(range("a", 0)).addFailure(range("b", 0)).addCompare(condition);
    TxnResponse response = ReadOnlyTxn.execute(kv, request.build());
    assertThat(response.getSucceeded()).isTrue();
    assertThat(response.getHeader().getRevision()).isEqualTo(3);
    assertThat(valueOf(response, 0)).isEqualTo("1");
    assertThat(response.getResponses(0).getResponseRange().getHeader().getRevision()).isEqualTo(3);

    put("a", "3");
    assertThat(valueOf(ReadOnlyTxn.execute(kv, request.build()), 0)).isEqualTo("2");
  }

  @Test
  void refusesRevisionsThatAreGoneOrNotThereYet() throws IOException {
    put("a", "1");
    put("a", "2");
    put("a", "3");
    compact(3);
    assertThat(refusal(txn(range("a", 2)))).isEqualTo(WireError.COMPACTED);
    assertThat(refusal(txn(range("a", 5)))).isEqualTo(WireError.FUTURE_REV);
    assertThat(valueOf(ReadOnlyTxn.execute(kv, txn(range("a", 3)).build()), 0)).isEqualTo("2");
  }

  @Test
  void readsEverythingAtOneRevisionWhateverIsWrittenMeanwhile() throws IOException {
    put("a", "1");
    put("b", "1");
    Meanwhile busy = new Meanwhile();
    busy.then(() -> {});
    busy.then(() -> put("b", "2"));
    TxnResponse response = ReadOnlyTxn.execute(busy, txn(range("a", 0), range("b", 0)).build());
    assertThat(valueOf(response, 1)).isEqualTo("1");
    assertThat(response.getHeader().getRevision()).isEqualTo(3);
  }

  @Test
  void beginsAnewWhenACompactionOvertakesIt() throws IOException {
    put("a", "1");
    put("b", "1");
    Meanwhile busy = new Meanwhile();
    busy.then(() -> {});
    busy.then(() -> {
      put("b", "2");
      compact(4);
    });
    TxnResponse response = ReadOnlyTxn.execute(busy, txn(range("a", 0), range("b", 0)).build());
    assertThat(valueOf(response, 1)).isEqualTo("2");
    assertThat(response.getHeader().getRevision()).isEqualTo(4);
  }

  private WireError refusal(TxnRequest.Builder request) {
    var caught = new ArrayDeque<WireError>();
    assertThatThrownBy(() -> ReadOnlyTxn.execute(kv, request.build()))
        .isInstanceOfSatisfying(RequestFailed.class, failed -> caught.add(failed.error()));
    return caught.getFirst();
  }

  private void put(String key, String value) throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      WriteTxn txn = kv.begin(batch);
      txn.put(bytes(key), bytes(value), 0, false);
      txn.end();
      kv.seal(batch);
      store.write(batch);
      kv.publish();
    }
  }

  private void compact(long revision) throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      kv.compact(revision);
      kv.seal(batch);
      store.write(batch);
      kv.publish();
    }
  }

  private static TxnRequest.Builder txn(RequestOp... operations) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    for (RequestOp operation : operations) {
      request.addSuccess(operation);
    }
    return request;
  }

  private static RequestOp range(String key, long revision) {
    return RequestOp.newBuilder()
        .setRequestRange(RangeRequest.newBuilder().setKey(bytes(key)).setRevision(revision))
        .build();
  }

  private static String valueOf(TxnResponse response, int position) {
    return response.getResponses(position).getResponseRange().getKvs(0).getValue().toStringUtf8();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /// The store, to which something happens before each range.
  private final class Meanwhile implements KvReads {
    private final ArrayDeque<Happening> happenings = new ArrayDeque<>();

    interface Happening {
      void happen() throws IOException;
    }

    void then(Happening happening) {
      happenings.add(happening);
    }

    @Override
    public KvRangeResult range(RangeQuery query, ReadCost max) {
      happen();
      return kv.range(query, max);
    }

    @Override
    public RangeScan scan(RangeQuery query, long heldBytesMax) {
      return kv.scan(query, heldBytesMax);
    }

    @Override
    public ReadCost estimateCost(RangeQuery query, ReadCost max) {
      return kv.estimateCost(query, max);
    }

    @Override
    public boolean visit(RangeQuery query, Predicate<KeyValue> visitor) {
      happen();
      return kv.visit(query, visitor);
    }

    @Override
    public long estimateVisitNanos(RangeQuery query, long nanosMax) {
      return kv.estimateVisitNanos(query, nanosMax);
    }

    private void happen() {
      try {
        if (!happenings.isEmpty()) {
          happenings.remove().happen();
        }
      } catch (IOException failed) {
        throw new AssertionError(failed);
      }
    }

    @Override
    public boolean visitSizes(@Nullable ByteString behind, SizeVisitor visitor) {
      return kv.visitSizes(behind, visitor);
    }

    @Override
    public long currentRevision() {
      return kv.currentRevision();
    }

    @Override
    public long compactedRevision() {
      return kv.compactedRevision();
    }
  }
}
