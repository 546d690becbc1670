package io.coxswain.server.frontend.api.metrics;

import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.ServerMetric;
import io.coxswain.server.base.world.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;

/// Times client requests from their acceptance until the write is applied or the read is done.
/// Thread-safe.
public final class RequestTimes {
  /// etcd's label values for a range and for a read-only transaction.
  public static final String RANGE = "Range";

  public static final String READ_ONLY_TXN = "ReadonlyTxn";

  private final Metrics metrics;
  private final Clock clock;
  private final Map<String, DoubleConsumer> successes = new ConcurrentHashMap<>();
  private final Map<String, DoubleConsumer> failures = new ConcurrentHashMap<>();

  public RequestTimes(Metrics metrics, Clock clock) {
    this.metrics = metrics;
    this.clock = clock;
  }

  /// Times a request until the future completes.
  public <T> CompletableFuture<T> time(String type, Supplier<CompletableFuture<T>> start) {
    long begun = clock.nanoTime();
    CompletableFuture<T> response = start.get();
    var _ = response.whenComplete((_, failure) -> observe(type, failure == null, begun));
    return response;
  }

  /// Times a read, including its wait for `readable`.
  ///
  /// @param response builds the response; an exception that it throws becomes a failed future
  public <T> Supplier<CompletableFuture<T>> timeRead(
      String type, CompletableFuture<Void> readable, Supplier<CompletableFuture<T>> response) {
    long begun = clock.nanoTime();
    var _ =
        readable.whenComplete((_, failure) -> {
          if (failure != null) {
            observe(type, false, begun);
          }
        });
    return () -> {
      CompletableFuture<T> built;
      try {
        built = response.get();
      } catch (RuntimeException failed) {
        built = CompletableFuture.failedFuture(failed);
      }
      var _ = built.whenComplete((_, failure) -> observe(type, failure == null, begun));
      return built;
    };
  }

  private void observe(String type, boolean success, long startNanos) {
    Map<String, DoubleConsumer> known = success ? successes : failures;
    known
        .computeIfAbsent(
            type,
            name -> metrics.histogram(ServerMetric.REQUEST_TIME, name, String.valueOf(success)))
        .accept((clock.nanoTime() - startNanos) / 1e9);
  }
}
