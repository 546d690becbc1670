package io.coxswain.server.statemachine.auth;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.limits.memory.FairQueue;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Runs bcrypt for one call at a time, round-robin across client addresses and across the
/// connections of each address. When the queue is full, it picks the address and then the
/// connection with the most queued calls, and rejects that connection's newest call. Thread-safe.
///
/// CPU pacing delays only connections that have sent a wrong password. It cannot tell callers apart
/// by user, because all clients are anonymous until they have logged in.
final class HashQueue {
  /// The maximum number of queued calls. It is high because etcd's client logs in for each watch,
  /// and abandons a watch whose login is rejected.
  static final int WAITING_MAX = 1000;

  private final Executor executor;
  private final Pacing pacing;

  // Guarded by `this`. A job stays in the queue while it runs.
  private final LinkedHashMap<String, FairQueue<Job<?>>> byAddress = new LinkedHashMap<>();
  private final List<CompletableFuture<?>> rejected = new ArrayList<>();

  /// The connections whose last password was wrong. The references are weak, so an entry disappears
  /// with its connection.
  private final Set<Holder> failed = Collections.newSetFromMap(new WeakHashMap<>());

  private int waiting;
  private boolean running;

  private static final class Job<T> {
    private final String address;
    private final Holder connection;
    private final Holder holder;
    private final Supplier<Optional<T>> cached;
    private final Supplier<T> hashing;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private boolean removed;
    private boolean wrongPassword;

    Job(PasswordCall call, Supplier<Optional<T>> cached, Supplier<T> hashing) {
      this.address = call.host();
      this.connection = call.origin().connection();
      this.holder = call.origin().holder();
      this.cached = cached;
      this.hashing = hashing;
    }

    /// Runs the job. Returns true if it ran bcrypt, and false on a cache hit.
    boolean run() {
      Optional<T> known = cached.get();
      try {
        T outcome = known.orElseGet(hashing);
        wrongPassword = outcome.equals(false);
        result.complete(outcome);
      } catch (RuntimeException malformedHash) {
        result.completeExceptionally(malformedHash);
      }
      return known.isEmpty();
    }
  }

  /// @param executor runs the jobs, which this queue submits one at a time
  HashQueue(Executor executor, Pacing pacing) {
    this.pacing = pacing;
    this.executor = executor;
  }

  /// Queues a bcrypt job.
  ///
  /// @param cached looks up a cached result just before hashing. A cache hit does not use up the
  ///     connection's round-robin turn
  /// @param hashing runs bcrypt, and returns `false` for a wrong password
  /// @return a future that fails if the call is cancelled or rejected
  <T> CompletableFuture<T> submit(
      PasswordCall call, Supplier<Optional<T>> cached, Supplier<T> hashing) {
    Job<T> job = new Job<>(call, cached, hashing);
    boolean wasIdle = add(job);
    Context.CancellationListener drop =
        _ -> {
          remove(job);
          job.result.cancel(false);
        };
    call.context().addListener(drop, Runnable::run);
    if (wasIdle) {
      executor.execute(this::runNext);
    }
    return job.result;
  }

  /// Fails the calls that were rejected since the last tick, and resumes the calls that pacing has
  /// delayed. Rejections wait for a tick so that a client cannot retry in a tight loop.
  void tick() {
    List<CompletableFuture<?>> due;
    boolean resume;
    synchronized (this) {
      due = List.copyOf(rejected);
      rejected.clear();
      resume = !running && waiting > 0;
      running |= resume;
    }
    if (resume) {
      executor.execute(this::runNext);
    }
    due.forEach(
        result -> result.completeExceptionally(new RequestFailed(WireError.TOO_MANY_REQUESTS)));
  }

  private synchronized boolean add(Job<?> job) {
    byAddress.computeIfAbsent(job.address, _ -> new FairQueue<>()).add(job.connection, job);
    if (++waiting > WAITING_MAX) {
      FairQueue<Job<?>> address =
          findLargest(
              byAddress.values(),
              queue -> queue.holderQueues().stream().mapToInt(Collection::size).sum());
      Job<?> newest = findLargest(address.holderQueues(), Collection::size).getLast();
      remove(newest);
      rejected.add(newest.result);
    }
    boolean wasIdle = !running;
    running = true;
    return wasIdle;
  }

  /// Returns the largest element. In a tie it returns the last one, which would be served last.
  private static <T> T findLargest(Collection<T> holders, ToIntFunction<T> size) {
    T largest = holders.iterator().next();
    int sizeMax = 0;
    for (T holder : holders) {
      int held = size.applyAsInt(holder);
      if (held >= sizeMax) {
        largest = holder;
        sizeMax = held;
      }
    }
    return largest;
  }

  private synchronized void remove(Job<?> job) {
    FairQueue<Job<?>> queue = byAddress.get(job.address);
    if (queue != null && !job.removed) {
      job.removed = true;
      waiting--;
      queue.remove(job.connection, job);
      if (queue.isEmpty()) {
        byAddress.remove(job.address);
      }
    }
  }

  private void runNext() {
    Job<?> job = nextRunnableJob();
    if (job != null) {
      pacing.runAndCharge(holderToCharge(job), Work.FAILED_LOGIN, () -> finish(job, job.run()));
      executor.execute(this::runNext);
    }
  }

  private synchronized @Nullable Job<?> nextRunnableJob() {
    for (FairQueue<Job<?>> address : byAddress.values()) {
      for (SequencedSet<Job<?>> jobs : address.holderQueues()) {
        if (!pacing.mustWait(holderToCharge(jobs.getFirst()), Work.FAILED_LOGIN)) {
          return jobs.getFirst();
        }
      }
    }
    running = false;
    return null;
  }

  private synchronized Holder holderToCharge(Job<?> job) {
    return failed.contains(job.connection) ? job.holder : Holder.INTERNAL;
  }

  private synchronized void finish(Job<?> job, boolean usedTurn) {
    if (job.wrongPassword) {
      failed.add(job.connection);
    } else {
      failed.remove(job.connection);
    }
    remove(job);
    FairQueue<Job<?>> queue = byAddress.get(job.address);
    if (usedTurn && queue != null) {
      queue.markServed(job.connection, job);
      byAddress.putLast(job.address, queue);
    }
  }
}
