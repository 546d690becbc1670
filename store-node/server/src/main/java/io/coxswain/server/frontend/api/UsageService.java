package io.coxswain.server.frontend.api;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.MeasureKeysRequest;
import io.coxswain.api.admin.MeasureKeysResponse;
import io.coxswain.api.admin.SampleTrafficRequest;
import io.coxswain.api.admin.SampleTrafficResponse;
import io.coxswain.api.admin.UsageGrpc;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.metrics.SampledCall;
import io.coxswain.server.frontend.api.response.Replies;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.usage.KeySizes;
import io.coxswain.server.limits.usage.Prefixes;
import io.coxswain.server.limits.usage.TrafficSample;
import io.coxswain.server.statemachine.watch.WatchHub;
import io.coxswain.server.storage.mvcc.KvReads;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements `coxswain.admin.v1.Usage`. It also intercepts the calls to etcd's services in order
/// to sample them, and passes them on unchanged while no sample is running.
final class UsageService extends UsageGrpc.UsageImplBase implements ServerInterceptor {
  private static final int CONCURRENT_MAX = 4;
  private static final int MILLIS_MAX = 60_000;
  private static final int KEYS_PER_STEP = 1000;

  private final KvReads kv;
  private final WatchHub watches;
  private final Access access;
  private final Replies replies;
  private final Clock clock;
  private final List<Running> running = new CopyOnWriteArrayList<>();
  private final Semaphore samples = new Semaphore(CONCURRENT_MAX);
  private final Semaphore measurements = new Semaphore(CONCURRENT_MAX);

  private record Running(TrafficSample sample, long endNanos, CompletableFuture<Void> finished) {}

  UsageService(ApiBackend backend, Access access, Replies replies, Clock clock) {
    this.kv = backend.kv();
    this.watches = backend.watches();
    this.access = access;
    this.replies = replies;
    this.clock = clock;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (running.isEmpty() || !call.getMethodDescriptor().getType().clientSendsOneMessage()) {
      return next.startCall(call, headers);
    }
    SampledCall<Q, R> sampled =
        new SampledCall<>(call, currentUser(), running.stream().map(Running::sample).toList());
    return sampled.wrapListener(next.startCall(sampled, headers));
  }

  private String currentUser() {
    try {
      return access.callerOf(CallerIdentity.current()).user();
    } catch (RequestFailed invalidToken) {
      return "";
    }
  }

  @Override
  public void sampleTraffic(
      SampleTrafficRequest request, StreamObserver<SampleTrafficResponse> client) {
    respond(client, samples, () -> startSample(request));
  }

  private CompletableFuture<SampleTrafficResponse> startSample(SampleTrafficRequest request) {
    if (request.getMillis() < 1 || request.getMillis() > MILLIS_MAX) {
      throw new IllegalArgumentException(
          "millis is %d, but must be between 1 and %d".formatted(request.getMillis(), MILLIS_MAX));
    }
    long began = clock.nanoTime();
    TrafficSample sample = new TrafficSample(new Prefixes(request.getDepth()));
    CompletableFuture<Void> finished = new CompletableFuture<>();
    running.add(
        new Running(sample, began + TimeUnit.MILLISECONDS.toNanos(request.getMillis()), finished));
    return finished
        .thenCompose(_ -> watches.visitWatchers(sample::recordWatcher))
        .thenApplyAsync(
            _ ->
                SampleTrafficResponse.newBuilder()
                    .setMillis(TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - began))
                    .addAllRows(sample.rows())
                    .build(),
            replies.loops().current());
  }

  /// Finishes the samples whose duration has elapsed. Call it several times a second.
  void tick() {
    for (Running sample : List.copyOf(running)) {
      if (clock.nanoTime() - sample.endNanos() >= 0 && running.remove(sample)) {
        sample.finished().complete(null);
      }
    }
  }

  @Override
  public void measureKeys(MeasureKeysRequest request, StreamObserver<MeasureKeysResponse> client) {
    respond(
        client,
        measurements,
        () -> {
          Measurement measurement =
              new Measurement(new KeySizes(new Prefixes(request.getDepth()), request.getLimit()));
          measurement.scanNextBatch();
          return measurement.done;
        });
  }

  /// Scans the keys in steps on the client's event loop, which serves other calls between steps.
  private final class Measurement {
    private final CompletableFuture<MeasureKeysResponse> done = new CompletableFuture<>();
    private final Executor loop = replies.loops().backgroundExecutor(Holder.INTERNAL);
    private final KeySizes sizes;
    private @Nullable ByteString last;
    private long visitedKeys;

    Measurement(KeySizes sizes) {
      this.sizes = sizes;
    }

    void scanNextBatch() {
      try {
        if (kv.visitSizes(last, this::visitKey)) {
          done.complete(sizes.finish());
        } else {
          loop.execute(this::scanNextBatch);
        }
      } catch (RuntimeException failed) {
        done.completeExceptionally(failed);
      }
    }

    private boolean visitKey(ByteString key, int bytes) {
      sizes.add(key, bytes);
      last = key;
      return ++visitedKeys % KEYS_PER_STEP != 0;
    }
  }

  /// Responds with the result of `work`, or rejects the call if `permits` has no permit left.
  ///
  /// @param work throws [IllegalArgumentException] for a request that is out of bounds
  private <R> void respond(
      StreamObserver<R> client, Semaphore permits, Supplier<CompletableFuture<R>> work) {
    if (!permits.tryAcquire()) {
      client.onError(WireError.TOO_MANY_REQUESTS.status().asRuntimeException());
      return;
    }
    try {
      replies.reply(
          client, work.get().whenComplete((_, _) -> permits.release()), Function.identity());
    } catch (IllegalArgumentException invalid) {
      permits.release();
      client.onError(
          Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asRuntimeException());
    }
  }
}
