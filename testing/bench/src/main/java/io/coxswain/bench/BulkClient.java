package io.coxswain.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/// The client of `testing/bench/scale`.
/// ```
/// load ENDPOINT KEYS VALUE_BYTES   writes the first KEYS keys
/// list ENDPOINT KEYS REVISION      reads all keys in pages, and fails unless there are KEYS
/// ```
public final class BulkClient {
  private static final String PREFIX = "/registry/pods/";
  private static final int PUTS_PER_TXN = 100;
  private static final int TXNS_IN_FLIGHT = 8;

  /// kube-apiserver's largest page.
  private static final int PAGE_KEYS = 10_000;

  private BulkClient() {}

  public static void main(String[] arguments) throws ExecutionException, InterruptedException {
    ManagedChannel channel = connect(arguments[1]);
    int keys = Integer.parseInt(arguments[2]);
    try {
      switch (arguments[0]) {
        case "load" -> load(channel, keys, Integer.parseInt(arguments[3]));
        case "list" -> list(channel, keys, Long.parseLong(arguments[3]));
        default -> throw new IllegalArgumentException("expected load or list: " + arguments[0]);
      }
    } finally {
      channel.shutdownNow();
    }
  }

  static ManagedChannel connect(String endpoint) {
    return NettyChannelBuilder.forTarget(endpoint)
        .usePlaintext()
        .directExecutor()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }

  /// The value is random, so that no store can compress it.
  static RequestOp put(ByteString key, int valueBytes) {
    byte[] value = new byte[valueBytes];
    ThreadLocalRandom.current().nextBytes(value);
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder().setKey(key).setValue(UnsafeByteOperations.unsafeWrap(value)))
        .build();
  }

  private static void load(ManagedChannel channel, int keys, int valueBytes)
      throws ExecutionException, InterruptedException {
    Queue<Future<?>> inFlight = new ArrayDeque<>();
    for (int first = 0; first < keys; first += PUTS_PER_TXN) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      for (int n = first; n < Math.min(keys, first + PUTS_PER_TXN); n++) {
        // Consecutive writes go to different namespaces, so key order differs from write order.
        txn.addSuccess(
            put(
                ByteString.copyFromUtf8(PREFIX + "namespace-" + n % 5000 + "/workload-pod-" + n),
                valueBytes));
      }
      inFlight.add(KVGrpc.newFutureStub(channel).txn(txn.build()));
      if (inFlight.size() == TXNS_IN_FLIGHT) {
        inFlight.remove().get();
      }
    }
    for (Future<?> txn : inFlight) {
      txn.get();
    }
  }

  private static void list(ManagedChannel channel, int keys, long revision) {
    RangeRequest.Builder request =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(PREFIX))
            .setRangeEnd(ByteString.copyFromUtf8(PREFIX + "~"))
            .setLimit(PAGE_KEYS)
            .setRevision(revision);
    for (int left = keys; left > 0; ) {
      RangeResponse page = KVGrpc.newBlockingStub(channel).range(request.build());
      if (page.getCount() != left) {
        throw new IllegalStateException(
            "a page counts %d keys instead of %d".formatted(page.getCount(), left));
      }
      left -= page.getKvsCount();
      request.setKey(page.getKvsList().getLast().getKey().concat(ByteString.copyFrom(new byte[1])));
    }
  }
}
