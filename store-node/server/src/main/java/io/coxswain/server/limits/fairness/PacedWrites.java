package io.coxswain.server.limits.fairness;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Delays the writes of users that have used up their CPU allowance ([Pacing]), before they reach
/// the [WriteScheduler]. Each user's delayed writes are released according to the weights of their
/// [Flow]s. Thread-safe, and never blocks.
public final class PacedWrites {
  private record Write(Flow flow, long cost, long sinceNanos, CompletableFuture<Void> allowed) {}

  private final Pacing pacing;
  private final Clock clock;

  /// The delayed writes of each holder. The map is read without the lock, but modified only under
  /// it.
  private final Map<Holder, WeightedQueue<Write>> queues = new ConcurrentHashMap<>();

  /// All queued writes of all holders, oldest first.
  private final SequencedSet<Write> waiting = new LinkedHashSet<>();

  public PacedWrites(Pacing pacing, Clock clock) {
    this.pacing = pacing;
    this.clock = clock;
  }

  /// Charges the write to `holder` and returns true if it may proceed immediately. Otherwise the
  /// caller must [#enqueue] it.
  public boolean tryAdmit(Holder holder, long cost) {
    if (pacing.mustWait(holder, Work.WRITE) || (!queues.isEmpty() && queues.containsKey(holder))) {
      return false;
    }
    pacing.charge(holder, Work.WRITE, WriteCost.estimateCpuNanos(cost));
    return true;
  }

  /// Queues a write. The returned future completes, on any thread, when the write may proceed.
  /// Completing it exceptionally removes the write from the queue.
  public synchronized CompletableFuture<Void> enqueue(Holder holder, Flow flow, long cost) {
    Write write = new Write(flow, cost, clock.nanoTime(), new CompletableFuture<>());
    WeightedQueue<Write> queue = queues.computeIfAbsent(holder, _ -> new WeightedQueue<>());
    queue.add(flow, write, cost);
    waiting.add(write);
    var _ = write.allowed.whenComplete((_, _) -> remove(queue, write));
    return write.allowed;
  }

  public synchronized int queueLength() {
    return waiting.size();
  }

  /// Releases the writes that the allowances cover, and rejects those that have waited too long.
  public void releaseAllowedWrites() {
    if (!queues.isEmpty()) {
      dequeueAllowedWrites().forEach(write -> write.allowed.complete(null));
      timedOutWrites()
          .forEach(write ->
              write.allowed.completeExceptionally(new RequestFailed(WireError.TOO_MANY_REQUESTS)));
    }
  }

  private synchronized List<Write> dequeueAllowedWrites() {
    List<Write> allowed = new ArrayList<>();
    queues.forEach((holder, queue) -> {
      while (!pacing.mustWait(holder, Work.WRITE)) {
        Write next = queue.poll();
        if (next == null) {
          queues.remove(holder);
          return;
        }
        pacing.charge(holder, Work.WRITE, WriteCost.estimateCpuNanos(next.cost));
        allowed.add(next);
      }
    });
    return allowed;
  }

  private synchronized List<Write> timedOutWrites() {
    long earliest = clock.nanoTime() - WriteScheduler.WAIT_MAX.toNanos();
    return waiting.stream().takeWhile(write -> write.sinceNanos - earliest <= 0).toList();
  }

  private synchronized void remove(WeightedQueue<Write> queue, Write write) {
    waiting.remove(write);
    queue.remove(write.flow, write);
  }
}
