package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.memory.UsageByHolder;
import io.coxswain.server.limits.memory.WaitingPool;
import io.coxswain.server.limits.memory.WaitingPool.Limits;
import io.coxswain.server.limits.pacing.Pacing;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// Charges incoming requests to [Share#REQUESTS] from their first bytes on. Thread-safe and
/// non-blocking.
///
/// Requests up to [#WINDOW_BYTES] need no admission. A larger one is paused at that size until
/// there is memory for all of it in a [WaitingPool] of half the share. Clients that write large
/// values are thus slowed down rather than rejected, and a client that never finishes its request
/// is rejected before it blocks others for long.
///
/// A call can keep its request for as long as it is open, so requests also count against
/// [#openRequestPool()] until their calls end.
public final class InboundBudget {
  /// The flow-control window with which every HTTP/2 stream begins (RFC 9113, 6.9.2).
  public static final int WINDOW_BYTES = 65_535;

  /// A request up to this size needs no reservation of its own, because the fixed memory charge for
  /// its stream covers it.
  public static final int SMALL_REQUEST_BYTES = 2048;

  /// A request that waits this long for admission is rejected.
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// While others need the memory, a request that receives no data for this long is rejected.
  private static final long IDLE_NANOS_MAX = Duration.ofSeconds(3).toNanos();

  /// How long a fully received request may stay in the pool for large requests. It then counts only
  /// against [#openRequestPool()], so that long-running calls do not block new requests.
  private static final long SERVICE_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// Flow control for the client that sends a request. The methods are called under a lock, so they
  /// must not block and should only schedule their work.
  public interface Sender {
    /// Stops the client from sending more of the request. Called on the thread that reports
    /// received bytes.
    void pause();

    /// Lets the client send the whole request, of size `bytes`.
    void resume(long bytes);

    /// Rejects the request for lack of memory.
    void refuse();
  }

  private enum State {
    /// The request is small or has not started, and needs no admission.
    FREE,
    /// The request is paused until it is admitted.
    WAITING,
    /// The request's full size is reserved while it arrives. It stays reserved in `SERVED`.
    ADMITTED,
    SERVED,
    ENDED
  }

  private final Ledger memory;
  private final Clock clock;
  private final ConnectionLimit connections;
  private final int bodyBytesMax;

  private final FairPool openRequests;
  private final WaitingPool<Arrival> large;

  /// The memory held by small requests, and by the first bytes of large requests that await
  /// admission.
  private final UsageByHolder<Arrival> unadmittedBytes = new UsageByHolder<>();

  /// The incomplete small requests, longest idle first.
  private final SequencedSet<Arrival> incompleteSmallRequests = new LinkedHashSet<>();

  /// @param bodyBytesMax the size limit for the body of one HTTP request
  public InboundBudget(Ledger memory, Clock clock, int bodyBytesMax, Users users, Pacing pacing) {
    this.memory = memory;
    this.clock = clock;
    this.connections = new ConnectionLimit(memory, clock, users, pacing);
    this.openRequests = new FairPool(memory.plan()::openRequestBytes);
    this.bodyBytesMax = bodyBytesMax;
    long half = memory.bytesMax(Share.REQUESTS) / 2;
    // These limits turn off the per-client share and the LIFO order under congestion. One client
    // can fill the whole pool, and its requests are always admitted in FIFO order.
    var limits =
        new Limits(half, Long.MAX_VALUE, 0, Long.MAX_VALUE, IDLE_NANOS_MAX, WAIT_NANOS_MAX);
    this.large = new WaitingPool<>(limits, clock::nanoTime);
  }

  public ConnectionLimit connectionLimit() {
    return connections;
  }

  public int bodyBytesMax() {
    return bodyBytesMax;
  }

  public FairPool openRequestPool() {
    return openRequests;
  }

  /// Returns the bytes that a request is charged in [#openRequestPool()]. The charge is capped, so
  /// that one request always fits into an idle pool, however high `--max-request-bytes` is.
  public long openRequestCost(long bytes) {
    return Math.min(bytes, openRequests.capacity() / 2);
  }

  /// @param heldPerByte the bytes of memory that each received byte takes until the request is
  ///     served
  public Arrival beginRequest(Holder holder, int heldPerByte, Sender sender) {
    return new Arrival(holder, heldPerByte, sender);
  }

  /// Rejects requests that have waited too long or that block others. Call it at least once a
  /// second.
  public synchronized void tick() {
    connections.tick();
    long now = clock.nanoTime();
    for (Arrival each : large.grantedEntries()) {
      if (each.state == State.SERVED
          ? each.stalledNanos(now) >= SERVICE_NANOS_MAX
          : large.hasWaiting() && each.stalledNanos(now) >= IDLE_NANOS_MAX) {
        each.evict();
      }
    }
    for (Arrival starved : large.oldestStarvedEntryPerHolder()) {
      for (Arrival slow : large.evictionCandidatesFor(starved)) {
        if (starved.state == State.WAITING) {
          slow.evict();
        }
      }
    }
    large.timedOutEntries().forEach(Arrival::refuse);
    admitWaitingRequests();
  }

  /// Frees memory while requests exceed their budget, by rejecting requests that are small or still
  /// waiting. Stalled requests go first, then the newest requests of the client that uses the most
  /// memory.
  private void makeRoomFor(Arrival request) {
    while (isOverBudget() && (request.state == State.FREE || request.state == State.WAITING)) {
      if (!incompleteSmallRequests.isEmpty()
          && incompleteSmallRequests.getFirst().stalledNanos(clock.nanoTime()) >= IDLE_NANOS_MAX) {
        incompleteSmallRequests.getFirst().refuse();
      } else {
        SequencedSet<Arrival> larger =
            unadmittedBytes.itemsOfLargestHolderAbove(unadmittedBytes.heldBy(request.holder));
        (larger.isEmpty() ? request : larger.getLast()).refuse();
      }
    }
  }

  /// Whether requests use more memory than [Share#REQUESTS] allows. A request larger than half of
  /// that budget counts as only half, so that small requests can still use the other half.
  private boolean isOverBudget() {
    long all = memory.bytesMax(Share.REQUESTS);
    long oversizedExcess = Math.max(0, large.used() - all / 2);
    return memory.used(Share.REQUESTS) - oversizedExcess > all;
  }

  private void admitWaitingRequests() {
    for (Arrival next = large.grantNext(); next != null; next = large.grantNext()) {
      next.admit();
    }
  }

  /// The memory accounting for one request, or for one message at a time of a stream.
  public final class Arrival extends WaitingPool.Entry {
    private final int heldPerByte;
    private final Sender sender;
    private State state = State.FREE;
    private long reservedBytes;

    private Arrival(Holder holder, int heldPerByte, Sender sender) {
      super(holder);
      this.heldPerByte = heldPerByte;
      this.sender = sender;
    }

    /// Records that `bytes` of an incomplete request have arrived in total.
    ///
    /// @param totalBytes the request's full length
    public void recordReceivedBytes(long bytes, long totalBytes) {
      synchronized (InboundBudget.this) {
        if (state == State.SERVED) {
          releaseAndReset(); // These bytes start the stream's next message.
        }
        switch (state) {
          case FREE -> recordUnadmittedBytes(bytes, totalBytes);
          case WAITING -> {
            setReservedBytes(bytes * heldPerByte);
            makeRoomFor(this);
          }
          case ADMITTED -> progressNanos = clock.nanoTime();
          case SERVED, ENDED -> {}
        }
      }
    }

    /// Records that the whole request has arrived. An admitted request keeps its reservation until
    /// it is served. A request to one of the [LongRunningRoutes] releases it here, and then counts only
    /// against [#openRequestPool()].
    ///
    /// @param target the gRPC method or HTTP path
    public void markComplete(CharSequence target) {
      synchronized (InboundBudget.this) {
        if (state == State.ADMITTED && !LongRunningRoutes.contains(target)) {
          state = State.SERVED;
          progressNanos = clock.nanoTime();
        } else if (state != State.SERVED) {
          releaseAndReset();
        }
      }
    }

    /// Releases the memory after the request was served or its client disconnected. Idempotent.
    public void release() {
      synchronized (InboundBudget.this) {
        releaseAndReset();
      }
    }

    /// Releases the memory and resets the state for the stream's next message.
    private void releaseAndReset() {
      if (state == State.ENDED) {
        return;
      }
      unregister();
      state = State.FREE;
      admitWaitingRequests();
    }

    /// Releases an admitted request's memory, and rejects the request if it is incomplete.
    private void evict() {
      if (state == State.SERVED) {
        releaseAndReset();
      } else {
        refuse();
      }
    }

    private void refuse() {
      if (state != State.ENDED) {
        unregister();
        state = State.ENDED;
        sender.refuse();
        admitWaitingRequests();
      }
    }

    private void unregister() {
      switch (state) {
        case FREE -> incompleteSmallRequests.remove(this);
        case WAITING -> large.cancel(this);
        case ADMITTED, SERVED -> large.release(this);
        case ENDED -> {}
      }
      setReservedBytes(0);
    }

    private void recordUnadmittedBytes(long bytes, long totalBytes) {
      progressNanos = clock.nanoTime();
      incompleteSmallRequests.remove(this);
      incompleteSmallRequests.add(this);
      setReservedBytes(bytes * heldPerByte);
      if (totalBytes > WINDOW_BYTES) {
        // Reserve no more than the size limit, because a larger request is rejected when it is
        // read.
        requestAdmission(Math.min(totalBytes, bodyBytesMax) * heldPerByte);
      }
      if (state != State.ADMITTED) {
        makeRoomFor(this);
      }
    }

    private void requestAdmission(long cost) {
      incompleteSmallRequests.remove(this);
      if (!large.hasWaiting() && large.fits(cost)) {
        large.grant(this, cost);
        admit();
      } else {
        state = State.WAITING;
        large.enqueue(this, cost, false);
        sender.pause();
      }
    }

    private void admit() {
      state = State.ADMITTED;
      setReservedBytes(bytes());
      sender.resume(bytes() / heldPerByte);
    }

    private void setReservedBytes(long bytes) {
      memory.resize(Share.REQUESTS, reservedBytes, bytes);
      reservedBytes = bytes;
      unadmittedBytes.setItemSize(holder, this, state == State.ADMITTED ? 0 : bytes);
    }
  }
}
