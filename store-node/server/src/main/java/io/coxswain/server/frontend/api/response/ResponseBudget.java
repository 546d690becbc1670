package io.coxswain.server.frontend.api.response;

import static java.util.Comparator.comparingLong;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.memory.WaitingPool;
import io.coxswain.server.limits.memory.WaitingPool.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Bounds the memory that responses hold from when they are built until their clients have read
/// them. Small and large responses each have a [WaitingPool] with half of the response memory, so
/// that neither kind waits for the other. While requests wait, responses whose clients have stopped
/// reading are aborted sooner. Thread-safe and non-blocking.
///
/// A user or connection that holds more than an eighth of a pool cannot use the pool's last
/// quarter, so it rarely makes other clients wait.
public final class ResponseBudget {
  /// Responses up to this size are built without chunking.
  static final int SMALL_BYTES_MAX = 256 << 10;

  /// Responses up to this size are not counted, because they use no more memory than the open
  /// stream itself.
  static final int TINY_BYTES_MAX = 4 << 10;

  /// A request that waits this long for memory is rejected with `TOO_MANY_REQUESTS`.
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// A response is aborted if its client reads nothing for this long.
  private static final long STALL_NANOS_MAX = Duration.ofSeconds(30).toNanos();

  /// How long a client may read nothing while other requests wait for memory. It is longer than
  /// TCP's retransmissions at 0.2, 0.6, 1.4 and 3 s, during which even a healthy client receives
  /// nothing.
  private static final long STALL_NANOS_MAX_IF_FULL = Duration.ofSeconds(4).toNanos();

  /// How long a client may take to read each [#SMALL_BYTES_MAX] bytes of a large write, while other
  /// requests wait for memory.
  private static final long NANOS_PER_STEP = Duration.ofSeconds(1).toNanos();

  /// A pool counts as congested once a request has waited this long.
  private static final long CONGESTED_NANOS = Duration.ofSeconds(1).toNanos();

  private final Ledger ledger;
  private final Clock clock;
  private final Queue small;
  private final Queue large;

  public ResponseBudget(Ledger ledger, Clock clock) {
    this.ledger = ledger;
    this.clock = clock;
    this.small = new Queue(ledger.bytesMax(Share.ANSWERS) / 2);
    this.large = new Queue(ledger.bytesMax(Share.ANSWERS) / 2);
  }

  Queue smallResponseQueue() {
    return small;
  }

  Queue largeResponseQueue() {
    return large;
  }

  /// The most memory that one range may use for sorting.
  long sortBytesMax() {
    return large.bytesMax() / 4;
  }

  /// Returns the pool for a response of this size.
  public Queue queueFor(long bytes) {
    return bytes <= SMALL_BYTES_MAX ? small : large;
  }

  /// Rejects requests that have waited too long, and aborts responses that their clients do not
  /// read. Call it several times a second.
  public void tick() {
    small.tick();
    large.tick();
  }

  /// One of the two pools, with the requests that wait for it.
  public final class Queue {
    private final long bytesMax;
    private final WaitingPool<Grant> pool;

    private Queue(long bytesMax) {
      this.bytesMax = bytesMax;
      long softCapacity = bytesMax / 4 * 3;
      long share = bytesMax / 8;
      var limits =
          new Limits(
              bytesMax, softCapacity, share, CONGESTED_NANOS, WAIT_NANOS_MAX / 2, WAIT_NANOS_MAX);
      this.pool = new WaitingPool<>(limits, clock::nanoTime);
    }

    /// Returns the pool's capacity, which is also the most that one response can reserve.
    long bytesMax() {
      return bytesMax;
    }

    /// Whether a request from this user or connection would have to wait for memory now.
    synchronized boolean mustWait(Holder holder) {
      return pool.mustWait(holder, SMALL_BYTES_MAX);
    }

    /// Accounts for a response that is already in memory, without waiting or checking the limit.
    Grant reserveNow(long bytes, ChunkedCall<?, ?> call) {
      Grant grant = new Grant(this, call.origin().holder(), call::reset);
      synchronized (this) {
        grant.setBytes(bytes);
      }
      return grant;
    }

    /// Reserves memory for a call's response. A new response stops waiting when the call ends.
    public CompletableFuture<Grant> reserve(long bytes, boolean hasBegun, ChunkedCall<?, ?> call) {
      Grant next = enqueue(call.origin().holder(), bytes, hasBegun, call::reset);
      if (!hasBegun && !next.future.isDone()) {
        call.whenEnded(() -> {
          if (cancel(next)) {
            next.future.completeExceptionally(new RequestFailed(WireError.CANCELED));
          }
        });
      }
      return next.future;
    }

    /// Reserves memory, and queues the request if the pool is full.
    ///
    /// @param hasBegun whether part of the response has been sent; if so, the wait has no timeout
    /// @param onStall aborts the response if the client does not read it
    /// @return a future that fails with [WireError#TOO_MANY_REQUESTS] if the wait times out
    public CompletableFuture<Grant> reserve(
        Holder holder, long bytes, boolean hasBegun, Runnable onStall) {
      return enqueue(holder, bytes, hasBegun, onStall).future;
    }

    private Grant enqueue(Holder holder, long bytes, boolean hasBegun, Runnable onStall) {
      Grant next = new Grant(this, holder, onStall);
      synchronized (this) {
        pool.enqueue(next, bytes, hasBegun);
      }
      grantWaitingRequests();
      return next;
    }

    private synchronized boolean cancel(Grant waiting) {
      return pool.cancel(waiting);
    }

    private void grantWaitingRequests() {
      for (Grant next = grantNext(); next != null; next = grantNext()) {
        // If the call has ended meanwhile, the future's callback releases the memory.
        next.future.complete(next);
      }
    }

    private synchronized @Nullable Grant grantNext() {
      Grant next = pool.grantNext();
      if (next != null) {
        ledger.reserve(Share.ANSWERS, next.bytes());
      }
      return next;
    }

    private void tick() {
      List<Grant> late;
      List<Grant> unread;
      synchronized (this) {
        late = pool.timedOutEntries();
        late.forEach(pool::cancel);
        unread = revokeStalledGrants(clock.nanoTime());
        unread.addAll(revokeSlowGrants());
      }
      late.forEach(each ->
          each.future.completeExceptionally(new RequestFailed(WireError.TOO_MANY_REQUESTS)));
      unread.forEach(each -> each.onStall.run());
      grantWaitingRequests();
    }

    /// Selects responses to abort when a client that holds no memory has waited too long for some.
    /// They belong to the client that holds the most memory, and aborting them lets the waiting
    /// request succeed before it times out.
    private List<Grant> revokeSlowGrants() {
      Grant starved = pool.findStarvedEntryOfHolderWithoutGrants();
      List<Grant> slow = new ArrayList<>();
      if (starved != null) {
        long missing = pool.used() + starved.bytes() - bytesMax;
        for (Grant grant : pool.evictionCandidatesFor(starved)) {
          if (missing > 0 && !grant.revoked && !grant.building) {
            grant.revoked = true;
            slow.add(grant);
          }
          missing -= grant.revoked ? grant.bytes() : 0;
        }
      }
      return slow;
    }

    /// Selects stalled responses to abort, longest stalled first. A response that has stalled for
    /// `STALL_NANOS_MAX` is always selected. One that exceeds the shorter congestion timeout is
    /// selected only if waiting requests need its memory.
    private List<Grant> revokeStalledGrants(long now) {
      long wanted = pool.longWaitingBytes();
      List<Grant> longestStalledFirst =
          pool.grantedEntries().stream()
              .filter(each -> !each.building)
              .sorted(comparingLong(each -> -each.stalledNanos(now)))
              .toList();
      List<Grant> unread = new ArrayList<>();
      for (Grant grant : longestStalledFirst) {
        long stalledNanos = grant.stalledNanos(now);
        boolean tooLong =
            stalledNanos >= STALL_NANOS_MAX
                || (wanted > 0 && stalledNanos >= grant.congestedStallTimeoutNanos());
        if (tooLong && !grant.revoked) {
          grant.revoked = true;
          unread.add(grant);
        }
        if (grant.revoked) {
          wanted -= grant.bytes(); // This memory is about to be released.
        }
      }
      return unread;
    }
  }

  /// The memory reserved for one response.
  public final class Grant extends WaitingPool.Entry implements ResponsePermit {
    private final CompletableFuture<Grant> future = new CompletableFuture<>();
    private final Queue queue;
    private final Runnable onStall;

    /// The size of the write in progress, or 0 if it covers the whole reservation. The client's
    /// progress is not visible until that write completes.
    private long stepBytes;

    private boolean building;
    private boolean revoked;
    private boolean released;

    private Grant(Queue queue, Holder holder, Runnable onStall) {
      super(holder);
      this.queue = queue;
      this.onStall = onStall;
    }

    /// Suspends the stall timeout until [#recordProgress(long)], because the response is still being built.
    void suspendStallTimeout() {
      synchronized (queue) {
        building = true;
      }
    }

    /// Restarts the stall timeout for the next write.
    ///
    /// @param next the size of that write, or 0 for the whole grant
    @Override
    public void recordProgress(long next) {
      synchronized (queue) {
        building = false;
        progressNanos = clock.nanoTime();
        stepBytes = next;
      }
    }

    private long congestedStallTimeoutNanos() {
      long atOnce = stepBytes == 0 ? bytes() : stepBytes;
      return Math.clamp(
          NANOS_PER_STEP * Math.ceilDiv(atOnce, SMALL_BYTES_MAX),
          STALL_NANOS_MAX_IF_FULL,
          STALL_NANOS_MAX);
    }

    /// Adjusts the grant to the response's actual size.
    void resize(long newBytes) {
      synchronized (queue) {
        if (!released) {
          setBytes(newBytes);
        }
      }
      queue.grantWaitingRequests();
    }

    /// Reserves memory for the next chunk of the same response, without a timeout.
    CompletableFuture<Grant> reserveNextChunk(long bytes) {
      return queue.reserve(holder, bytes, true, onStall);
    }

    @Override
    public void release() {
      synchronized (queue) {
        if (released) {
          return;
        }
        released = true;
        queue.pool.release(this);
        ledger.release(Share.ANSWERS, bytes());
      }
      queue.grantWaitingRequests();
    }

    private void setBytes(long newBytes) {
      ledger.resize(Share.ANSWERS, bytes(), newBytes);
      queue.pool.grant(this, newBytes);
    }
  }
}
