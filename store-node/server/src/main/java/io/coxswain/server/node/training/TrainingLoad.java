package io.coxswain.server.node.training;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrantResponse;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.server.node.warmup.DiscardingObserver;
import io.coxswain.server.node.warmup.HttpWorkload;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Generates the AOT training load: bursts of puts, Kubernetes-style transactions, linearizable and
/// serializable reads, lists, deletes, lease grants and snapshots, with a watch on all keys.
/// HTTP requests and authenticated requests follow.
///
/// ```
/// java -cp 'lib/*' io.coxswain.server.node.training.TrainingLoad HOST PORT
/// ```
public final class TrainingLoad {
  private static final int CONNECTIONS = 4;
  private static final int KEYS = 10_000;
  private static final int LIST_LIMIT = 50;
  private static final int SNAPSHOTS = 3;
  private static final int LEASE_SECONDS = 3600;
  private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);
  private static final long CLOSE_SECONDS_MAX = 5;

  private TrainingLoad() {}

  /// Exits with code 1 if any call fails.
  public static void main(String[] arguments) throws IOException, InterruptedException {
    InetSocketAddress member = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    List<ManagedChannel> channels =
        Stream.generate(() -> NettyChannelBuilder.forAddress(member).usePlaintext().build())
            .limit(CONNECTIONS)
            .toList();
    long failed = runLoad(channels) + runHttpAndLogins(member);
    for (ManagedChannel channel : channels) {
      channel.shutdownNow().awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    }
    if (failed > 0) {
      System.err.printf("training: the member refused %d calls%n", failed);
      System.exit(1);
    }
  }

  private static long runLoad(List<ManagedChannel> channels) throws InterruptedException {
    List<KVGrpc.KVStub> stubs = channels.stream().map(KVGrpc::newStub).toList();
    LeaseGrpc.LeaseStub leases = LeaseGrpc.newStub(channels.getFirst());
    watchAll(channels.getLast());
    long failed = 0;
    failed +=
        new Burst<PutResponse>(16_000, 64, (n, end) -> stubFor(stubs, n).put(putRequest(n), end))
            .run();
    failed +=
        new Burst<PutResponse>(300, 1, (n, end) -> stubFor(stubs, n).put(putRequest(n), end)).run();
    failed +=
        new Burst<TxnResponse>(
                10_000, 64, (n, end) -> stubFor(stubs, n).txn(createOrReadTxn(n), end))
            .run();
    failed +=
        new Burst<RangeResponse>(
                16_000, 64, (n, end) -> stubFor(stubs, n).range(getRequest(n, false), end))
            .run();
    failed +=
        new Burst<RangeResponse>(
                300, 1, (n, end) -> stubFor(stubs, n).range(getRequest(n, false), end))
            .run();
    failed +=
        new Burst<RangeResponse>(
                8_000, 64, (n, end) -> stubFor(stubs, n).range(getRequest(n, true), end))
            .run();
    failed +=
        new Burst<RangeResponse>(
                2_000, 16, (n, end) -> stubFor(stubs, n).range(listRequest(n), end))
            .run();
    failed +=
        new Burst<DeleteRangeResponse>(
                2_000, 64, (n, end) -> stubFor(stubs, n).deleteRange(deleteRequest(n), end))
            .run();
    failed +=
        new Burst<LeaseGrantResponse>(
                500, 16, (_, end) -> leases.leaseGrant(leaseGrantRequest(), end))
            .run();
    for (int i = 0; i < SNAPSHOTS; i++) {
      MaintenanceGrpc.newBlockingStub(channels.getFirst())
          .snapshot(SnapshotRequest.getDefaultInstance())
          .forEachRemaining(_ -> {});
    }
    return failed;
  }

  /// Leaves authentication enabled, and returns the number of failed calls.
  static long runHttpAndLogins(InetSocketAddress member) throws IOException, InterruptedException {
    long failed =
        Stream.concat(HttpWorkload.REQUESTS.stream(), LoginLoad.SETUP.stream())
            .filter(request -> !request.trySendTo(member))
            .count();
    ManagedChannel channel = LoginLoad.connect(member);
    KVGrpc.KVStub user = KVGrpc.newStub(channel);
    failed += new Burst<PutResponse>(300, 16, (n, end) -> user.put(putRequest(n), end)).run();
    failed += new Burst<RangeResponse>(300, 16, (n, end) -> user.range(listRequest(n), end)).run();
    channel.shutdownNow().awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    return failed;
  }

  private static KVGrpc.KVStub stubFor(List<KVGrpc.KVStub> stubs, int n) {
    return stubs.get(n % stubs.size());
  }

  private static void watchAll(ManagedChannel channel) {
    StreamObserver<WatchRequest> requests =
        WatchGrpc.newStub(channel).watch(new DiscardingObserver<>());
    requests.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(key(0))
                    .setRangeEnd(ByteString.copyFrom(new byte[1])))
            .build());
  }

  /// Scatters consecutive numbers over a fixed set of keys, so that each key is used many times.
  private static ByteString key(int n) {
    return ByteString.copyFromUtf8("/training/objects/%08d".formatted(n * 7919L % KEYS));
  }

  private static PutRequest putRequest(int n) {
    return PutRequest.newBuilder().setKey(key(n)).setValue(VALUE).build();
  }

  private static RangeRequest getRequest(int n, boolean serializable) {
    return RangeRequest.newBuilder().setKey(key(n)).setSerializable(serializable).build();
  }

  private static RangeRequest listRequest(int n) {
    return RangeRequest.newBuilder()
        .setKey(key(n))
        .setRangeEnd(ByteString.copyFrom(new byte[1]))
        .setLimit(LIST_LIMIT)
        .build();
  }

  private static DeleteRangeRequest deleteRequest(int n) {
    return DeleteRangeRequest.newBuilder().setKey(key(n)).build();
  }

  private static LeaseGrantRequest leaseGrantRequest() {
    return LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
  }

  /// Creates the key if it is absent and otherwise reads it, as kube-apiserver does. The comparison
  /// always fails for odd `n`.
  private static TxnRequest createOrReadTxn(int n) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(key(n))
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(n % 2 == 0 ? 0 : Integer.MAX_VALUE))
        .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(n)))
        .addFailure(RequestOp.newBuilder().setRequestRange(getRequest(n, false)))
        .build();
  }
}
