package io.coxswain.bench;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// The client of `testing/bench/node-leases`: three API servers that update and watch the Lease objects of their nodes.
///
/// Arguments: `ENDPOINT NODES SECONDS RATE`, where a rate of 0 is unlimited. It prints one line when the keys exist, and its figures
/// as JSON at the end. A failed request or a missing event ends it with status 1.
public final class NodeLeases {
  private static final String PREFIX = "/registry/leases/kube-node-lease/";
  private static final int API_SERVERS = 3;
  private static final int VALUE_BYTES = 500;
  private static final int IN_FLIGHT_MAX = 256;
  private static final int COMPACTIONS = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final List<ManagedChannel> channels = new ArrayList<>();

  /// One permit for each event that a watcher has received.
  private final List<Semaphore> events = new ArrayList<>();

  private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
  private final BlockingQueue<Lease> idle;
  private final LongStream.Builder latencies = LongStream.builder();
  private volatile long revision;

  private record Lease(ByteString key, long revision) {}

  private NodeLeases(String endpoint, int nodes) {
    idle = new ArrayBlockingQueue<>(nodes);
    for (int i = 0; i < API_SERVERS; i++) {
      channels.add(BulkClient.connect(endpoint));
      events.add(watch(channels.getLast()));
    }
  }

  public static void main(String[] arguments) throws InterruptedException {
    int nodes = Integer.parseInt(arguments[1]);
    NodeLeases load = new NodeLeases(arguments[0], nodes);
    for (int node = 0; node < nodes; node++) {
      take(load.inFlight, 1, "a response");
      load.write(node, new Lease(ByteString.copyFromUtf8(PREFIX + "node-" + node), 0), () -> {});
    }
    load.awaitWrites(nodes);
    System.out.println("created");
    load.run(
        TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[2])), Integer.parseInt(arguments[3]));
  }

  private static Semaphore watch(ManagedChannel channel) {
    Semaphore received = new Semaphore(0);
    WatchCreateRequest.Builder all =
        WatchCreateRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(PREFIX))
            .setRangeEnd(ByteString.copyFromUtf8(PREFIX + "~"))
            .setStartRevision(1)
            .setPrevKv(true);
    Consumer<WatchResponse> count =
        response -> {
          require(!response.getCanceled(), "a watcher fell behind and was cancelled");
          received.release(response.getEventsCount());
        };
    WatchGrpc.newStub(channel)
        .watch(observer(count))
        .onNext(WatchRequest.newBuilder().setCreateRequest(all).build());
    return received;
  }

  private void run(long nanos, int rate) throws InterruptedException {
    Duration cpuBefore = cpu();
    long began = System.nanoTime();
    long compactTo = revision;
    Semaphore compactor = new Semaphore(1); // concurrent compactions could overtake each other
    int compactions = 0;
    int updates = 0;
    for (; System.nanoTime() - began < nanos; updates++) {
      take(inFlight, 1, "a response");
      // At a fixed rate, latency counts from the scheduled time, so that it includes any backlog.
      long due = rate == 0 ? System.nanoTime() : began + TimeUnit.SECONDS.toNanos(updates) / rate;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      }
      write(updates, idle.take(), () -> record(System.nanoTime() - due));
      if (System.nanoTime() - began > nanos / COMPACTIONS * (compactions + 1)
          && revision > compactTo
          && compactor.tryAcquire()) {
        KVGrpc.newStub(channels.getFirst())
            .compact(
                CompactionRequest.newBuilder().setRevision(compactTo).build(),
                observer(_ -> compactor.release()));
        compactTo = revision;
        compactions++;
      }
    }
    awaitWrites(updates);
    double seconds = (System.nanoTime() - began) / 1e9;
    double cpuSeconds = cpu().minus(cpuBefore).toMillis() / 1e3;
    long[] sorted = latencies.build().sorted().toArray();
    System.out.printf(
        "{\"updates\": %s, \"seconds\": %s, \"cpu\": %s, \"p50\": %s, \"p99\": %s, \"slowest\":"
            + " %s}%n",
        updates,
        seconds,
        cpuSeconds,
        sorted[updates / 2] / 1e6,
        sorted[(int) (updates * 0.99)] / 1e6,
        sorted[updates - 1] / 1e6);
  }

  private synchronized void record(long nanos) {
    latencies.add(nanos);
  }

  private void write(int turn, Lease lease, Runnable onSuccess) {
    TxnRequest txn =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(lease.key)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(lease.revision))
            .addSuccess(BulkClient.put(lease.key, VALUE_BYTES))
            .addFailure(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(lease.key)))
            .build();
    Consumer<TxnResponse> done =
        response -> {
          require(response.getSucceeded(), "a comparison failed although each key has one writer");
          onSuccess.run();
          revision = response.getHeader().getRevision();
          idle.add(new Lease(lease.key, response.getHeader().getRevision()));
          inFlight.release();
        };
    KVGrpc.newStub(channels.get(turn % API_SERVERS)).txn(txn, observer(done));
  }

  /// Waits for their responses, and for their events at every watcher.
  private void awaitWrites(int count) throws InterruptedException {
    take(inFlight, IN_FLIGHT_MAX, "a response");
    inFlight.release(IN_FLIGHT_MAX);
    for (Semaphore received : events) {
      take(received, count, "a watch event");
    }
  }

  private static void take(Semaphore from, int permits, String what) throws InterruptedException {
    require(
        from.tryAcquire(permits, PATIENCE.toSeconds(), TimeUnit.SECONDS), what + " did not arrive");
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private static <R> StreamObserver<R> observer(Consumer<R> onResponse) {
    return new StreamObserver<>() {
      @Override
      public void onNext(R response) {
        onResponse.accept(response);
      }

      @Override
      public void onError(Throwable failure) {
        require(false, "a request failed: " + failure.getMessage());
      }

      @Override
      public void onCompleted() {}
    };
  }

  @SuppressWarnings("SystemExitOutsideMain") // gRPC would swallow an exception from a callback
  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      System.err.println(otherwise);
      System.exit(1);
    }
  }
}
