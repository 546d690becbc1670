package io.coxswain.server.limits.fairness;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Decides when each write of this member's clients is proposed. Thread-safe, and never blocks.
///
/// The queue needs no bound of its own, because every waiting write is an open call, which the gateway accounts for.
public final class WriteScheduler {
  /// How long a write may wait before it is rejected. The wait is long because etcd's Go client
  /// does not retry after `too many requests`.
  static final Duration WAIT_MAX = Duration.ofSeconds(10);

  /// The largest proposal window. A member rejects every write once it has 5000 unapplied entries,
  /// and three members with full windows stay below that.
  private static final long WINDOW_MAX = 1536 * WriteCost.REQUEST;

  private static final CompletableFuture<Void> AT_ONCE = CompletableFuture.completedFuture(null);

  private final Clock clock;
  private final BooleanSupplier adaptive;
  private final ProposalWindow window;
  private final WeightedQueue<Ticket> queue = new WeightedQueue<>();

  /// All queued writes, oldest first.
  private final SequencedMap<Ticket, Flow> waiting = new LinkedHashMap<>();

  private final AtomicLong inFlight = new AtomicLong();

  /// Whether the queue may hold writes. While this flag is false and the window size is fixed,
  /// writes are admitted and released without the lock. To avoid a lost wakeup, the flag is set
  /// before a write checks for capacity, and read after a write frees capacity.
  private volatile boolean contended;

  /// The total cost of the writes in flight that bypassed the proposal window and its queue. A
  /// client that writes little may bypass them, so that it does not wait behind other clients.
  private long bypassing;

  private long lastAppliedNanos;

  private enum State {
    WAITING,
    IN_FIXED_WINDOW,
    IN_ADAPTIVE_WINDOW,
    BYPASSING,
    ENDED
  }

  /// @param adaptive whether the proposal window adapts to write latency, which costs throughput;
  ///     otherwise the window is fixed at its maximum
  public WriteScheduler(Clock clock, BooleanSupplier adaptive) {
    this.clock = clock;
    this.adaptive = adaptive;
    this.lastAppliedNanos = clock.nanoTime();
    this.window = new ProposalWindow(WINDOW_MAX, clock);
  }

  /// Tracks one write while it waits in the queue and while it occupies the proposal window.
  public final class Ticket {
    private final long cost;
    private CompletableFuture<Void> admitted = AT_ONCE;
    private State state = State.WAITING;
    private long sinceNanos;

    private Ticket(long cost) {
      this.cost = cost;
    }

    /// Returns a future that completes, on any thread, when the write may be proposed. Unless the
    /// future fails, the caller must later call [#release].
    public CompletableFuture<Void> whenAdmitted() {
      return admitted;
    }

    /// Cancels the write if it is still queued. An admitted write stays in the window, because it
    /// is applied whether or not its client waits.
    public void cancel() {
      if (removeFromQueue(this)) {
        admitted.completeExceptionally(new RequestFailed(WireError.TIMEOUT));
      }
    }

    /// Frees the write's capacity in the window, and admits waiting writes.
    ///
    /// @param applied whether the write succeeded. A failure may be immediate or a timeout, so its
    ///     latency is not sampled.
    public void release(boolean applied) {
      if (state == State.IN_FIXED_WINDOW && !contended) {
        state = State.ENDED;
        inFlight.addAndGet(-cost);
        if (contended) {
          admitWaitingWrites().forEach(next -> next.admitted.complete(null));
        }
        return;
      }
      releaseAndAdmitWaiting(this, applied).forEach(next -> next.admitted.complete(null));
    }
  }

  /// Admits a write, or queues it if the proposal window is full.
  ///
  /// @param flow supplies the write's flow; called only if the window is full or other writes wait
  public Ticket submit(Supplier<Flow> flow, long cost) {
    Ticket ticket = new Ticket(cost);
    boolean adapting = adaptive.getAsBoolean();
    if (!adapting && !contended && windowHasCapacity(false)) {
      admit(ticket, false);
      return ticket;
    }
    return admitOrQueue(ticket, flow, adapting);
  }

  private synchronized Ticket admitOrQueue(Ticket ticket, Supplier<Flow> flow, boolean adapting) {
    long cost = ticket.cost;
    contended = true;
    if (waiting.isEmpty() && windowHasCapacity(adapting)) {
      admit(ticket, adapting);
      return ticket;
    }
    Flow own = flow.get();
    if (bypassing + cost <= ProposalWindow.MIN && queue.trySkipQueue(own, cost)) {
      ticket.state = State.BYPASSING;
      bypassing += cost;
    } else {
      ticket.admitted = new CompletableFuture<>();
      ticket.sinceNanos = clock.nanoTime();
      queue.add(own, ticket, cost);
      waiting.put(ticket, own);
    }
    return ticket;
  }

  public synchronized int queueLength() {
    return waiting.size();
  }

  /// How long the oldest write has been in the queue, or 0 if it is empty.
  public synchronized long oldestWaitNanos() {
    return waiting.isEmpty() ? 0 : clock.nanoTime() - waiting.firstEntry().getKey().sinceNanos;
  }

  /// Rejects the writes that have waited too long. Call it several times a second.
  public void tick() {
    List<Ticket> late;
    WireError error;
    synchronized (this) {
      long earliest = clock.nanoTime() - WAIT_MAX.toNanos();
      late = waiting.keySet().stream().takeWhile(each -> each.sinceNanos - earliest <= 0).toList();
      late.forEach(this::removeFromQueue);
      // Report TIMEOUT if no write was applied during the wait: the cluster is then unavailable,
      // not overloaded.
      error = lastAppliedNanos - earliest > 0 ? WireError.TOO_MANY_REQUESTS : WireError.TIMEOUT;
    }
    late.forEach(each -> each.admitted.completeExceptionally(new RequestFailed(error)));
  }

  private boolean windowHasCapacity(boolean adapting) {
    return inFlight.get() < (adapting ? window.size() : WINDOW_MAX);
  }

  private void admit(Ticket ticket, boolean adapting) {
    ticket.state = adapting ? State.IN_ADAPTIVE_WINDOW : State.IN_FIXED_WINDOW;
    if (adapting) {
      ticket.sinceNanos = clock.nanoTime();
      window.onProposed(inFlight.get(), ticket.cost);
    }
    inFlight.addAndGet(ticket.cost);
  }

  private synchronized boolean removeFromQueue(Ticket ticket) {
    Flow flow = waiting.remove(ticket);
    if (flow == null) {
      return false;
    }
    queue.remove(flow, ticket);
    ticket.state = State.ENDED;
    return true;
  }

  /// Frees the ticket's capacity, and returns the waiting writes that are admitted as a result.
  private synchronized List<Ticket> releaseAndAdmitWaiting(Ticket ticket, boolean applied) {
    switch (ticket.state) {
      case BYPASSING -> bypassing -= ticket.cost;
      case IN_FIXED_WINDOW, IN_ADAPTIVE_WINDOW -> inFlight.addAndGet(-ticket.cost);
      case WAITING, ENDED -> {
        return List.of();
      }
    }
    if (applied) {
      lastAppliedNanos = clock.nanoTime();
      if (ticket.state == State.IN_ADAPTIVE_WINDOW) {
        window.onApplied(ticket.sinceNanos, lastAppliedNanos);
      }
    }
    ticket.state = State.ENDED;
    return admitWaitingWrites();
  }

  private synchronized List<Ticket> admitWaitingWrites() {
    boolean adapting = adaptive.getAsBoolean();
    List<Ticket> admitted = new ArrayList<>();
    while (windowHasCapacity(adapting)) {
      Ticket next = queue.poll();
      if (next == null) {
        contended = false;
        break;
      }
      waiting.remove(next);
      admit(next, adapting);
      admitted.add(next);
    }
    return admitted;
  }
}
