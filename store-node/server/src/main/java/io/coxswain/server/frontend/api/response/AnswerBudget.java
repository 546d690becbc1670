package io.coxswain.server.frontend.api.response;

import static java.util.Comparator.comparingLong;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.FairQueue;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Holdings;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Bounds the memory that responses hold from when they are built until their clients have read
/// them. Small and large responses each have a pool of half the share, so that neither waits for
/// the other. Requests queue when their pool is full. While requests wait, responses whose clients
/// have stopped reading are aborted sooner. Thread-safe and non-blocking.
///
/// Holders are served round-robin. A holder with more than an eighth of a pool cannot use the
/// pool's last quarter, so other holders rarely wait for it.
public final class AnswerBudget {
  /// Responses up to this size are built in one piece.
  static final int SMALL_BYTES_MAX = 256 << 10;

  /// Responses up to this size are not counted, because they use no more memory than their stream.
  static final int TINY_BYTES_MAX = 4 << 10;

  /// A request that waits this long for memory is rejected with `TOO_MANY_REQUESTS`.
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// A response is aborted if its client reads nothing for this long.
  private static final long STALL_NANOS_MAX = Duration.ofSeconds(30).toNanos();

  /// The stall timeout while other requests wait. It outlasts TCP's retransmissions at 0.2, 0.6,
  /// 1.4 and 3 s, during which a healthy client receives nothing.
  private static final long STALL_NANOS_MAX_IF_FULL = Duration.ofSeconds(4).toNanos();

  /// The stall timeout of a large write is this long per [#SMALL_BYTES_MAX].
  private static final long NANOS_PER_STEP = Duration.ofSeconds(1).toNanos();

  /// A pool counts as congested once a request has waited this long.
  private static final long CONGESTED_NANOS = Duration.ofSeconds(1).toNanos();

  private final Ledger ledger;
  private final Clock clock;
  private final Queue small;
  private final Queue large;

  public AnswerBudget(Ledger ledger, Clock clock) {
    this.ledger = ledger;
    this.clock = clock;
    this.small = new Queue(ledger.bytesMax(Share.ANSWERS) / 2);
    this.large = new Queue(ledger.bytesMax(Share.ANSWERS) / 2);
  }

  Queue small() {
    return small;
  }

  Queue large() {
    return large;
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

    /// Partly sent responses and new responses are served alternately, so that neither group can
    /// starve the other.
    private final FairQueue<Waiting> continuations = new FairQueue<>();

    private final FairQueue<Waiting> newRequests = new FairQueue<>();
    private final SequencedSet<Waiting> newRequestsByAge = new LinkedHashSet<>();
    private final Set<Grant> granted = new LinkedHashSet<>();
    private final Holdings<Grant> reserved = new Holdings<>();
    private boolean preferNewRequest;
    private boolean newestTurn;

    private Queue(long bytesMax) {
      this.bytesMax = bytesMax;
    }

    /// Returns the pool's capacity, which is also the most that one response can reserve.
    long bytesMax() {
      return bytesMax;
    }

    /// Whether this holder would have to wait now.
    synchronized boolean isFull(Holder holder) {
      return reserved.total() >= bytesMax
          || exceedsShare(holder, SMALL_BYTES_MAX)
          || nextHolderQueue(newRequests) != null
          || nextHolderQueue(continuations) != null;
    }

    private boolean exceedsShare(Holder holder, long more) {
      return reserved.total() + more > bytesMax / 4 * 3 && reserved.heldBy(holder) > bytesMax / 8;
    }

    /// Accounts for a response that is already in memory, without waiting or checking the limit.
    Grant reserveNow(long bytes, ChunkedCall<?, ?> call) {
      return grant(call.origin().holder(), bytes, call::reset);
    }

    /// Reserves memory for a call's response. A new response stops waiting when the call ends.
    public CompletableFuture<Grant> reserve(long bytes, boolean hasBegun, ChunkedCall<?, ?> call) {
      Waiting next = enqueue(call.origin().holder(), bytes, hasBegun, call::reset);
      if (!hasBegun && !next.future.isDone()) {
        call.whenEnded(() -> {
          if (removeNewRequest(next)) {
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

    private Waiting enqueue(Holder holder, long bytes, boolean hasBegun, Runnable onStall) {
      Waiting next = new Waiting(holder, bytes, onStall, clock.nanoTime());
      synchronized (this) {
        (hasBegun ? continuations : newRequests).add(holder, next);
        if (!hasBegun) {
          newRequestsByAge.add(next);
        }
      }
      grantWaiting();
      return next;
    }

    private synchronized boolean removeNewRequest(Waiting waiting) {
      newRequests.remove(waiting.holder, waiting);
      return newRequestsByAge.remove(waiting);
    }

    private void grantWaiting() {
      for (Waiting next = grantNextIfFits(); next != null; next = grantNextIfFits()) {
        // If the call has ended meanwhile, the recipient releases the grant.
        next.future.complete(next.grant);
      }
    }

    private synchronized @Nullable Waiting grantNextIfFits() {
      SequencedSet<Waiting> continuing = nextHolderQueue(continuations);
      Waiting next = continuing == null || preferNewRequest ? nextNewRequest() : null;
      if (next == null && continuing != null) {
        next = continuing.getFirst();
      }
      if (next == null || (reserved.total() > 0 && reserved.total() + next.bytes > bytesMax)) {
        return null;
      }
      boolean isNew = newRequestsByAge.remove(next);
      preferNewRequest = !isNew;
      newestTurn ^= isNew;
      (isNew ? newRequests : continuations).markServed(next.holder, next);
      next.grant = grant(next.holder, next.bytes, next.onStall);
      return next;
    }

    /// Returns the waiting requests of the next holder that is within its share.
    private @Nullable SequencedSet<Waiting> nextHolderQueue(FairQueue<Waiting> queue) {
      for (SequencedSet<Waiting> line : queue.holderQueues()) {
        if (!exceedsShare(line.getFirst().holder, line.getFirst().bytes)) {
          return line;
        }
      }
      return null;
    }

    /// Picks the next new request: FIFO normally, and LIFO under congestion. Under congestion, many
    /// of the older requests probably belong to clients that do not read, and a request queued
    /// behind them would time out. Those clients may be many holders, so every second pick is the
    /// newest request of any holder.
    private @Nullable Waiting nextNewRequest() {
      SequencedSet<Waiting> line = nextHolderQueue(newRequests);
      if (line == null) {
        return null;
      }
      Waiting first = line.getFirst();
      Waiting newest = (newestTurn ? newRequestsByAge : line).getLast();
      boolean congested = clock.nanoTime() - first.sinceNanos >= CONGESTED_NANOS;
      return congested && !exceedsShare(newest.holder, newest.bytes) ? newest : first;
    }

    private synchronized Grant grant(Holder holder, long bytes, Runnable onStall) {
      Grant grant = new Grant(this, holder, onStall, clock.nanoTime());
      grant.setBytes(bytes);
      granted.add(grant);
      return grant;
    }

    private void tick() {
      long now = clock.nanoTime();
      List<Waiting> late;
      List<Grant> unread;
      synchronized (this) {
        late =
            newRequests.stream().filter(each -> now - each.sinceNanos >= WAIT_NANOS_MAX).toList();
        late.forEach(this::removeNewRequest);
        unread = revokeStalled(now);
        unread.addAll(revokeSlowOfLargestHolder(now));
      }
      late.forEach(each ->
          each.future.completeExceptionally(new RequestFailed(WireError.TOO_MANY_REQUESTS)));
      unread.forEach(each -> each.onStall.run());
      grantWaiting();
    }

    /// Selects long-running responses of the largest holder to abort, before a holder without any
    /// memory times out. This catches clients that read very slowly but never stall.
    private List<Grant> revokeSlowOfLargestHolder(long now) {
      Optional<Waiting> starved =
          newRequestsByAge.stream()
              .filter(each ->
                  now - each.sinceNanos >= WAIT_NANOS_MAX / 2 && reserved.heldBy(each.holder) == 0)
              .findFirst();
      List<Grant> slow = new ArrayList<>();
      if (starved.isPresent()) {
        long wanted = starved.get().bytes;
        long missing = reserved.total() + wanted - bytesMax;
        for (Grant grant : reserved.itemsOfLargestAbove(Math.max(wanted, bytesMax / 8))) {
          if (missing > 0
              && !grant.revoked
              && !grant.building
              && now - grant.grantedNanos >= WAIT_NANOS_MAX / 2) {
            grant.revoked = true;
            slow.add(grant);
          }
          missing -= grant.revoked ? grant.bytes : 0;
        }
      }
      return slow;
    }

    /// Selects the grants to revoke, longest stalled first: all that exceed the stall timeout, and
    /// as many that exceed the shorter timeout as the waiting requests need.
    private List<Grant> revokeStalled(long now) {
      long wanted =
          Stream.concat(continuations.stream(), newRequests.stream())
              .filter(each -> now - each.sinceNanos >= CONGESTED_NANOS)
              .mapToLong(each -> each.bytes)
              .sum();
      List<Grant> longestStalledFirst =
          granted.stream()
              .filter(each -> !each.building)
              .sorted(comparingLong(each -> each.sinceNanos - now))
              .toList();
      List<Grant> unread = new ArrayList<>();
      for (Grant grant : longestStalledFirst) {
        long stalledNanos = now - grant.sinceNanos;
        boolean tooLong =
            stalledNanos >= STALL_NANOS_MAX
                || (wanted > 0 && stalledNanos >= grant.congestedStallTimeoutNanos());
        if (tooLong && !grant.revoked) {
          grant.revoked = true;
          unread.add(grant);
        }
        if (grant.revoked) {
          wanted -= grant.bytes; // This memory is about to be released.
        }
      }
      return unread;
    }
  }

  /// The memory reserved for one response.
  public final class Grant implements ResponsePermit {
    private final Queue queue;
    private final Holder holder;
    private final long grantedNanos;
    private final Runnable onStall;
    private long sinceNanos;
    private long bytes;

    /// The size of the current write, during which no progress is visible. 0 means the whole grant.
    private long stepBytes;

    private boolean building;
    private boolean revoked;
    private boolean released;

    private Grant(Queue queue, Holder holder, Runnable onStall, long sinceNanos) {
      this.holder = holder;
      this.grantedNanos = sinceNanos;
      this.queue = queue;
      this.onStall = onStall;
      this.sinceNanos = sinceNanos;
    }

    /// Suspends the stall timeout until [#recordProgress(long)], because the response is still being built.
    void markBuilding() {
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
        sinceNanos = clock.nanoTime();
        stepBytes = next;
      }
    }

    private long congestedStallTimeoutNanos() {
      long atOnce = stepBytes == 0 ? bytes : stepBytes;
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
      queue.grantWaiting();
    }

    /// Reserves memory for the next chunk of the same response, without a timeout.
    CompletableFuture<Grant> reserveNext(long bytes) {
      return queue.reserve(holder, bytes, true, onStall);
    }

    @Override
    public void release() {
      synchronized (queue) {
        if (released) {
          return;
        }
        setBytes(0);
        released = true;
        queue.granted.remove(this);
      }
      queue.grantWaiting();
    }

    private void setBytes(long newBytes) {
      queue.reserved.set(holder, this, newBytes);
      if (newBytes > bytes) {
        ledger.reserve(Share.ANSWERS, newBytes - bytes);
      } else {
        ledger.release(Share.ANSWERS, bytes - newBytes);
      }
      bytes = newBytes;
    }
  }

  private static final class Waiting {
    private final CompletableFuture<Grant> future = new CompletableFuture<>();
    private final Holder holder;
    private final long bytes;
    private final Runnable onStall;
    private final long sinceNanos;
    private @Nullable Grant grant;

    private Waiting(Holder holder, long bytes, Runnable onStall, long sinceNanos) {
      this.holder = holder;
      this.bytes = bytes;
      this.onStall = onStall;
      this.sinceNanos = sinceNanos;
    }
  }
}
