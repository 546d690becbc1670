package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.AuthModel.ROOT;
import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.model.KeyModel;
import io.coxswain.server.storage.mvcc.KvWrites;
import java.util.List;
import java.util.stream.Stream;

/// Writes large values, and then rewrites them with a small transaction of `ignore_value` puts, which members apply in pieces.
final class LargeValues {
  private static final int KEYS = 5;

  /// All keys but the last fill a piece.
  static final int BYTES = (int) KvWrites.CHUNK_BYTES / (KEYS - 1) + 1000;

  /// The simulated state store writes all of its content at every flush, so the history must stay small.
  private static final long HISTORY_BYTES_MAX = 2 * KvWrites.CHUNK_BYTES;

  private final Session session;
  private final SeededRandomness random;

  LargeValues(Session session) {
    this.session = session;
    this.random = session.random();
  }

  void write() {
    KeyModel keys = session.state().keys();
    long large =
        keys.history().events(keys.compacted(), keys.revision()).stream()
            .filter(event -> event.getKv().getValue().size() >= BYTES)
            .count();
    if (large * BYTES > HISTORY_BYTES_MAX) {
      return;
    }
    TxnRequest.Builder write = TxnRequest.newBuilder();
    TxnRequest.Builder rewrite = TxnRequest.newBuilder();
    List<ByteString> chosen = Stream.generate(session::key).distinct().limit(KEYS + 1).toList();
    rewrite.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(chosen.getLast());
    for (ByteString key : chosen.subList(0, KEYS)) {
      write.addSuccessBuilder().getRequestPutBuilder().setKey(key).setValue(value());
      rewrite
          .addSuccessBuilder()
          .getRequestPutBuilder()
          .setKey(key)
          .setIgnoreValue(true)
          .setPrevKv(random.chance(0.2))
          .setLease(lease());
    }
    rewrite
        .addSuccessBuilder()
        .getRequestRangeBuilder()
        .setKey(session.key())
        .setRangeEnd(UNBOUNDED)
        .setLimit(3);
    session
        .client()
        .call(
            ROOT,
            KVGrpc.getTxnMethod(),
            write.build(),
            _ ->
                session
                    .client()
                    .call(
                        ROOT,
                        KVGrpc.getTxnMethod(),
                        rewrite.build(),
                        _ -> session.cluster().count(Mark.LARGE_VALUES_REWRITTEN)));
    // It sorts before the range of any random deletion, so it outlives the others.
    session
        .client()
        .call(
            ROOT,
            KVGrpc.getPutMethod(),
            PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("x/"))
                .setValue(value())
                .build());
  }

  private long lease() {
    long lease = session.lease();
    return session.state().leases().containsKey(lease) ? lease : 0;
  }

  private ByteString value() {
    return ByteString.copyFromUtf8(Integer.toString(random.below(10)).repeat(BYTES));
  }
}
