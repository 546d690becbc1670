package io.coxswain.trials.workload;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.harness.SpeedTargets;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Clients that write small values one after the other, from the moment it is made until it is ended; how long each
/// write took, and how many failed.
public final class LatencyLoad {
  private static final int KEYS = 100;
  private static final Duration WRITE_MAX = Duration.ofSeconds(30);

  private final List<CompletableFuture<long[]>> clients;
  private final ManagedChannel channel;
  private final long begin = System.nanoTime();
  private final AtomicInteger failed = new AtomicInteger();
  private final AtomicInteger stalled = new AtomicInteger();
  private final AtomicLong stalledNanos = new AtomicLong();
  private final AtomicReference<String> firstFailure = new AtomicReference<>("");
  private volatile boolean over;

  /// What it measured.
  ///
  /// @param stalled how many of the failed writes timed out or met an election
  /// @param stalledPerClient the time that an average client spent in those writes
  /// @param firstFailure why the first failed; empty if none did
  public record Result(
      int writes,
      int failed,
      int stalled,
      Duration stalledPerClient,
      String firstFailure,
      double perSecond,
      double p50Millis,
      double p99Millis,
      double maxMillis) {
    @Override
    public String toString() {
      return "%d writes, %.0f per second, p50 %.1f ms, p99 %.1f ms, longest %.0f ms%s"
          .formatted(
              writes,
              perSecond,
              p50Millis,
              p99Millis,
              maxMillis,
              failed == 0 ? "" : ", %d FAILED, the first with %s".formatted(failed, firstFailure));
    }
  }

  public LatencyLoad(int port, int size, int valueBytes) {
    // Keep gRPC's default retry, because a member that stalls for a moment refuses a call once.
    channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    clients =
        IntStream.range(0, size)
            .mapToObj(client ->
                CompletableFuture.supplyAsync(
                    () -> write(client, valueBytes), Thread::startVirtualThread))
            .toList();
  }

  private long[] write(int client, int valueBytes) {
    List<Long> nanos = new ArrayList<>();
    ByteString value = ByteString.copyFrom(new byte[valueBytes]);
    for (int i = 0; !over; i++) {
      PutRequest put =
          PutRequest.newBuilder()
              .setKey(Translation.bytes("small/%d/%d".formatted(client, i % KEYS)))
              .setValue(value)
              .build();
      long start = System.nanoTime();
      try {
        var _ =
            KVGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(WRITE_MAX)
                .put(put);
        nanos.add(System.nanoTime() - start);
      } catch (StatusRuntimeException failure) {
        failed.incrementAndGet();
        if (SpeedTargets.isCausedByStall(failure.getStatus())) {
          stalled.incrementAndGet();
          stalledNanos.addAndGet(System.nanoTime() - start);
        }
        firstFailure.compareAndSet("", failure.getStatus().toString());
      }
    }
    return nanos.stream().mapToLong(Long::longValue).toArray();
  }

  /// Lets the running writes end.
  public Result end() {
    over = true;
    long[] sorted =
        clients.stream()
            .map(CompletableFuture::join)
            .flatMapToLong(LongStream::of)
            .sorted()
            .toArray();
    double seconds = (System.nanoTime() - begin) / 1e9;
    channel.shutdownNow();
    return new Result(
        sorted.length,
        failed.get(),
        stalled.get(),
        Duration.ofNanos(stalledNanos.get() / clients.size()),
        firstFailure.get(),
        sorted.length / seconds,
        millis(sorted, 0.5),
        millis(sorted, 0.99),
        millis(sorted, 1));
  }

  private static double millis(long[] sorted, double part) {
    int at = Math.min(sorted.length - 1, (int) (sorted.length * part));
    return at < 0 ? Double.NaN : sorted[at] / 1e6;
  }
}
