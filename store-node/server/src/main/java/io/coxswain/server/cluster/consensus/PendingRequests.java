package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/// The client calls that wait for this member to apply their request, by request ID. Bounded by
/// count and by bytes. Thread-safe: clients register calls, the applier completes them, and the
/// consensus lane expires them.
///
/// @param <T> the result of applying a request
public final class PendingRequests<T> {
  private final int countMax;
  private final long bytesMax;
  private final ConcurrentHashMap<Long, Waiting<T>> byId = new ConcurrentHashMap<>();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final LongAdder registered = new LongAdder();
  private final AtomicLong failures = new AtomicLong();

  PendingRequests(int countMax, long bytesMax) {
    this.countMax = countMax;
    this.bytesMax = bytesMax;
  }

  /// Registers a call. Returns empty if that would exceed the count or byte limit.
  Optional<CompletableFuture<T>> register(long id, int sizeBytes, long startNanos) {
    int countNow = count.incrementAndGet();
    long bytesNow = bytes.addAndGet(sizeBytes);
    if (countNow > countMax || bytesNow > bytesMax) {
      release(sizeBytes);
      return Optional.empty();
    }
    registered.increment();
    CompletableFuture<T> future = new CompletableFuture<>();
    byId.put(id, new Waiting<>(future, sizeBytes, startNanos, true));
    return Optional.of(future);
  }

  /// Completes the call if it is still pending.
  void complete(long id, T result) {
    remove(id).ifPresent(waiting -> waiting.future.complete(result));
  }

  /// Fails the call if it is still pending.
  void fail(long id, WireError error) {
    fail(id, new RequestFailed(error));
  }

  /// Fails the call if it is still pending.
  void fail(long id, RuntimeException failure) {
    remove(id)
        .ifPresent(waiting -> {
          failures.incrementAndGet();
          waiting.future.completeExceptionally(failure);
        });
  }

  /// Exempts a call from expiry. Its request is already being applied, so a timeout would tell the
  /// client that the outcome is unknown although it is about to be known.
  void disableExpiry(long id) {
    byId.computeIfPresent(id, (_, waiting) -> waiting.withoutExpiry());
  }

  /// Fails every call that began at or before `cutoffNanos`, except those passed to [#disableExpiry].
  ///
  /// @param reason chooses the error from the call's start time
  void expire(long cutoffNanos, Function<Long, WireError> reason) {
    Iterator<Map.Entry<Long, Waiting<T>>> entries = byId.entrySet().iterator();
    while (entries.hasNext()) {
      Map.Entry<Long, Waiting<T>> entry = entries.next();
      long began = entry.getValue().startNanos;
      if (entry.getValue().expires && began - cutoffNanos <= 0) {
        fail(entry.getKey(), reason.apply(began));
      }
    }
  }

  boolean isWaiting(long id) {
    return byId.containsKey(id);
  }

  /// The number of calls registered since the start.
  public long registeredCount() {
    return registered.sum();
  }

  /// The number of calls that have failed since the start.
  public long failureCount() {
    return failures.get();
  }

  /// How long the oldest pending call has waited, or 0 if there is none.
  public long longestWaitNanos(long nowNanos) {
    return byId.values().stream()
        .mapToLong(waiting -> nowNanos - waiting.startNanos)
        .max()
        .orElse(0);
  }

  public int size() {
    return byId.size();
  }

  private Optional<Waiting<T>> remove(long id) {
    Optional<Waiting<T>> waiting = Optional.ofNullable(byId.remove(id));
    waiting.ifPresent(taken -> release(taken.sizeBytes));
    return waiting;
  }

  private void release(int sizeBytes) {
    count.decrementAndGet();
    bytes.addAndGet(-sizeBytes);
  }

  private record Waiting<T>(
      CompletableFuture<T> future, int sizeBytes, long startNanos, boolean expires) {
    Waiting<T> withoutExpiry() {
      return new Waiting<>(future, sizeBytes, startNanos, false);
    }
  }
}
