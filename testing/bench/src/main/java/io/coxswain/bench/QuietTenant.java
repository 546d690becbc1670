package io.coxswain.bench;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchResponse;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The measured client of `testing/bench/neighbours`. It watches a key and keeps a short lease alive. Meanwhile it puts and
/// reads that key at a fixed rate, whether or not earlier requests have returned. Finally it logs in again.
public final class QuietTenant {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int TURNS_PER_SECOND = 50;
  private static final int LEASE_SECONDS = 3;
  private static final String USER = "quiet";
  private static final String KEY = "key";

  private final Queue<Long> putNanos = new ConcurrentLinkedQueue<>();
  private final Queue<Long> readNanos = new ConcurrentLinkedQueue<>();
  private final Queue<Long> eventNanos = new ConcurrentLinkedQueue<>();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private final Semaphore watchCreated = new Semaphore(0);
  private final Semaphore events = new Semaphore(0);
  private final AtomicLong acknowledgedPuts = new AtomicLong();
  private boolean leaseLost;

  private QuietTenant() {}

  /// Takes the endpoints as its argument. For each line of input it measures that many seconds and prints one line: the p99 of puts, reads
  /// and events in milliseconds, the number of errors and of lost leases, and the first error.
  public static void main(String[] arguments) throws InterruptedException {
    try (TenantClient client = new TenantClient(USER, arguments[0], TIMEOUT)) {
      for (String seconds = IO.readln(); seconds != null; seconds = IO.readln()) {
        // A collection during the measurement would count as latency of the store.
        System.gc();
        IO.println(new QuietTenant().measure(client, Integer.parseInt(seconds)));
      }
    }
  }

  private String measure(TenantClient client, int seconds) throws InterruptedException {
    Context.CancellableContext streams = Context.current().withCancellation();
    Context outer = streams.attach();
    try {
      WatchGrpc.newStub(client.member(0))
          .watch(TenantClient.observer(this::watched, errors::add))
          .onNext(client.watchRequest(KEY));
      await(watchCreated, 1, "the watch was not created in time");
      work(client, seconds);
      await(events, acknowledgedPuts.intValue(), "the watch missed events");
      var _ = client.logIn(0, USER);
      return result();
    } catch (StatusRuntimeException failed) {
      errors.add(String.valueOf(failed.getMessage()));
      return result();
    } finally {
      streams.detachAndCancel(outer, null);
    }
  }

  private void work(TenantClient client, int seconds) throws InterruptedException {
    long lease = client.grant(1, LEASE_SECONDS);
    StreamObserver<LeaseKeepAliveRequest> renewals =
        LeaseGrpc.newStub(client.member(1))
            .leaseKeepAlive(TenantClient.observer(_ -> {}, errors::add));
    long start = System.nanoTime();
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int next = 0; next < seconds * TURNS_PER_SECOND; next++) {
        int turn = next;
        if (turn % TURNS_PER_SECOND == 0) {
          renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        }
        sleepUntil(start, turn);
        requests.execute(() -> time(putNanos, () -> put(client, turn)));
        sleepUntil(start, turn + 0.5);
        requests.execute(() -> time(readNanos, () -> client.read(turn, KEY)));
      }
      leaseLost = !client.isAlive(lease);
    }
  }

  private static void sleepUntil(long startNanos, double turn) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(
        startNanos + (long) (turn * 1e9 / TURNS_PER_SECOND) - System.nanoTime());
  }

  /// The value is the time of sending, from which the watch computes its delay.
  private void put(TenantClient client, int turn) {
    client.put(turn, KEY, ByteString.copyFromUtf8(Long.toString(System.nanoTime())));
    acknowledgedPuts.incrementAndGet();
  }

  private void watched(WatchResponse response) {
    if (response.getCanceled()) {
      errors.add("the watch was cancelled: " + response.getCancelReason());
    } else if (response.getCreated()) {
      watchCreated.release();
    }
    for (var event : response.getEventsList()) {
      eventNanos.add(System.nanoTime() - Long.parseLong(event.getKv().getValue().toStringUtf8()));
      events.release();
    }
  }

  private void time(Queue<Long> nanos, Runnable request) {
    long start = System.nanoTime();
    try {
      request.run();
    } catch (StatusRuntimeException failed) {
      errors.add(String.valueOf(failed.getMessage()));
    }
    nanos.add(System.nanoTime() - start);
  }

  private void await(Semaphore signal, int count, String error) throws InterruptedException {
    if (!signal.tryAcquire(count, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
      errors.add(error);
    }
  }

  private String result() {
    return String.format(
        Locale.ROOT,
        "%f %f %f %d %d %s",
        p99Millis(putNanos),
        p99Millis(readNanos),
        p99Millis(eventNanos),
        errors.size(),
        leaseLost ? 1 : 0,
        errors.stream().flatMap(String::lines).findFirst().orElse("none"));
  }

  private static double p99Millis(Queue<Long> nanos) {
    List<Long> sorted = nanos.stream().sorted().toList();
    return sorted.isEmpty()
        ? Double.POSITIVE_INFINITY
        : sorted.get(Math.ceilDiv(99 * sorted.size(), 100) - 1) / 1e6;
  }
}
