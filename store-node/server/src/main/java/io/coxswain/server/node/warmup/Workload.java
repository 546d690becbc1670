package io.coxswain.server.node.warmup;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrantResponse;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.server.base.config.ApiVersion;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends typical requests to a [ScratchCluster]. Every round includes all request types, because C2
/// deoptimizes compiled code when a branch is taken for the first time.
final class Workload {
  private static final int STEPS_PER_ROUND = 200;
  private static final int BURST = 16;
  private static final int WATCHERS = 24;
  private static final int KEYS = 600;
  private static final int LEASE_SECONDS = 60;
  private static final int CALL_SECONDS_MAX = 3;

  /// An occasional pause between requests. It exercises the code paths that an idle member takes.
  private static final Duration PAUSE = Duration.ofMillis(3);

  private static final ByteString VALUE = ByteString.copyFromUtf8("value ".repeat(64));
  private static final ByteString WATCHED_FROM = ByteString.copyFromUtf8("/warm-up/objects/4");
  private static final ByteString END = ByteString.copyFromUtf8("/warm-up0");

  /// The status codes that a leader change or a slow machine can cause. They are ignored.
  private static final Set<Status.Code> TRANSIENT =
      Set.of(
          Status.Code.UNAVAILABLE,
          Status.Code.CANCELLED,
          Status.Code.DEADLINE_EXCEEDED,
          Status.Code.FAILED_PRECONDITION,
          Status.Code.NOT_FOUND);

  private final ScratchCluster cluster;
  private final Runnable onResponse;
  private final ClientInterceptor headers;
  private final long[] ids = new long[ScratchCluster.SIZE];
  private int leader;
  private int steps;
  private long revision;

  Workload(ScratchCluster cluster, Runnable onResponse) {
    this.cluster = cluster;
    this.onResponse = onResponse;
    this.headers = etcdHeaders();
  }

  /// Adds the header that etcd's Go client sends.
  static ClientInterceptor etcdHeaders() {
    Metadata sent = new Metadata();
    sent.put(
        Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER),
        ApiVersion.CLUSTER);
    return MetadataUtils.newAttachHeadersInterceptor(sent);
  }

  /// Sends a few hundred requests while watches are open, and then transfers leadership.
  void runRound() throws IOException, InterruptedException {
    findLeader();
    long compactable = revision;
    try (Context.CancellableContext streams = Context.current().withCancellation()) {
      streams.run(this::openWatches);
      exerciseLease(streams);
      for (int i = 0; i < STEPS_PER_ROUND; i++) {
        runStep(steps++);
      }
      sendBurst();
      sendHttpRequests();
    }
    if (compactable > 0 && revision > compactable) {
      sendAndAwait(
          leader,
          KVGrpc.getCompactMethod(),
          CompactionRequest.newBuilder().setRevision(compactable).build());
    }
    sendAndAwait(leader, AdminGrpc.getDescribeMethod(), DescribeRequest.getDefaultInstance());
    sendAndAwait(leader, ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance());
    sendAndAwait(
        leader,
        MaintenanceGrpc.getMoveLeaderMethod(),
        MoveLeaderRequest.newBuilder().setTargetID(ids[(leader + 1) % ids.length]).build());
  }

  /// Kills the leader, writes during the election, and restarts the member.
  void failOver() throws IOException, InterruptedException {
    findLeader();
    cluster.kill(leader);
    for (int i = 0; i < BURST; i++) {
      sendAndAwait(leader + 1 + i % 2, KVGrpc.getPutMethod(), putRequest(i).build());
    }
    cluster.restart(leader);
  }

  private void findLeader() throws IOException, InterruptedException {
    for (int member = 0; member < ids.length; member++) {
      Optional<StatusResponse> status =
          sendAndAwait(
              member, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
      if (status.isPresent()) {
        ids[member] = status.get().getHeader().getMemberId();
        leader = status.get().getLeader() == ids[member] ? member : leader;
      }
    }
  }

  private void runStep(int n) throws IOException, InterruptedException {
    int member = n % 3 == 0 ? leader + 1 : leader;
    if (n % 23 == 0) {
      Thread.sleep(PAUSE);
    }
    switch (n % 20) {
      case 0, 5, 10 -> readAndUpdateKey(member, n - 1);
      case 6 ->
          sendAndAwait(
              member, KVGrpc.getRangeMethod(), getRequest(n).setSerializable(true).build());
      case 11 ->
          sendAndAwait(
              member, KVGrpc.getRangeMethod(), getRequest(n).setRangeEnd(END).setLimit(5).build());
      case 15 ->
          sendAndAwait(
              member,
              KVGrpc.getDeleteRangeMethod(),
              DeleteRangeRequest.newBuilder().setKey(key(n - 6)).build());
      default ->
          sendAndAwait(member, KVGrpc.getPutMethod(), putRequest(n).build())
              .ifPresent(response -> revision = response.getHeader().getRevision());
    }
  }

  /// Reads a key and writes it if it is unchanged, as kube-apiserver does. Some comparisons fail.
  private void readAndUpdateKey(int member, int n) throws IOException, InterruptedException {
    long modified =
        sendAndAwait(member, KVGrpc.getRangeMethod(), getRequest(n).build())
            .filter(found -> found.getKvsCount() > 0 && n % 7 != 0)
            .map(found -> found.getKvs(0).getModRevision())
            .orElse(0L);
    sendAndAwait(
        member,
        KVGrpc.getTxnMethod(),
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(key(n))
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(modified))
            .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(n)))
            .addFailure(RequestOp.newBuilder().setRequestRange(getRequest(n)))
            .build());
  }

  private void sendBurst() throws IOException, InterruptedException {
    cluster.awaitNextStep();
    List<Future<?>> calls = new ArrayList<>();
    for (int i = 0; i < BURST; i++) {
      calls.add(send(i, KVGrpc.getPutMethod(), putRequest(steps + i).build()));
      calls.add(send(i, KVGrpc.getRangeMethod(), getRequest(steps + i).build()));
    }
    for (Future<?> call : calls) {
      awaitResponse(call);
    }
  }

  /// Ignores failures, which a leader change or a slow machine can cause.
  private void sendHttpRequests() throws IOException, InterruptedException {
    for (HttpWorkload.Request request : HttpWorkload.REQUESTS) {
      cluster.awaitNextStep();
      if (request.trySendTo(cluster.httpAddress(leader + steps / STEPS_PER_ROUND % 2))) {
        onResponse.run();
      }
    }
  }

  /// Opens one watch stream with two watchers on a key range, and two on each of several single
  /// keys.
  private void openWatches() {
    StreamObserver<WatchRequest> stream =
        WatchGrpc.newStub(channel(leader + steps / STEPS_PER_ROUND % 2))
            .watch(new DiscardingObserver<>());
    for (int i = 0; i < WATCHERS; i++) {
      WatchCreateRequest.Builder create =
          WatchCreateRequest.newBuilder().setKey(key(steps + i / 2));
      if (i < 2) {
        create.setKey(WATCHED_FROM).setRangeEnd(END).setStartRevision(revision).setPrevKv(i == 0);
      }
      stream.onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
    }
  }

  private void exerciseLease(Context streams) throws IOException, InterruptedException {
    Optional<LeaseGrantResponse> lease =
        sendAndAwait(
            leader,
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build());
    if (lease.isEmpty()) {
      return;
    }
    long id = lease.get().getID();
    for (int member = 0; member < ids.length; member++) {
      LeaseGrpc.LeaseStub stub = LeaseGrpc.newStub(channel(member));
      streams.run(() ->
          stub.leaseKeepAlive(new DiscardingObserver<>())
              .onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build()));
      sendAndAwait(member, KVGrpc.getPutMethod(), putRequest(steps + member).setLease(id).build());
    }
    sendAndAwait(
        leader,
        LeaseGrpc.getLeaseRevokeMethod(),
        LeaseRevokeRequest.newBuilder().setID(id).build());
  }

  private <Q, R> Optional<R> sendAndAwait(int member, MethodDescriptor<Q, R> method, Q request)
      throws IOException, InterruptedException {
    cluster.awaitNextStep();
    return awaitResponse(send(member, method, request));
  }

  /// Sends a request asynchronously. Only some requests get a deadline, because only some real
  /// clients set one.
  private <Q, R> Future<R> send(int member, MethodDescriptor<Q, R> method, Q request) {
    CallOptions options =
        steps % 4 == 0
            ? CallOptions.DEFAULT.withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS)
            : CallOptions.DEFAULT;
    return ClientCalls.futureUnaryCall(
        channel(member).newCall(method, options.withWaitForReady()), request);
  }

  private Channel channel(int member) {
    return ClientInterceptors.intercept(cluster.channel(member), headers);
  }

  /// Waits for the response. Returns empty after a timeout or a transient error.
  private <R> Optional<R> awaitResponse(Future<R> call) throws IOException, InterruptedException {
    try {
      R response = call.get(CALL_SECONDS_MAX, TimeUnit.SECONDS);
      onResponse.run();
      return Optional.of(response);
    } catch (TimeoutException slow) {
      call.cancel(true);
      cluster.awaitNextStep();
    } catch (ExecutionException failed) {
      if (!TRANSIENT.contains(Status.fromThrowable(failed).getCode())) {
        throw new IOException("a scratch member rejected a request: " + failed.getCause(), failed);
      }
    }
    return Optional.empty();
  }

  private static ByteString key(int n) {
    return ByteString.copyFromUtf8("/warm-up/objects/" + Math.floorMod(n * 7919L, KEYS));
  }

  /// Builds a put. Most values are short, because the scratch WAL is on a file system in memory.
  private static PutRequest.Builder putRequest(int n) {
    return PutRequest.newBuilder()
        .setKey(key(n))
        .setValue(n % 7 == 0 ? VALUE : VALUE.substring(0, 16));
  }

  private static RangeRequest.Builder getRequest(int n) {
    return RangeRequest.newBuilder().setKey(key(n));
  }
}
