package io.coxswain.server.gateway.limits;

import io.coxswain.server.memory.FairPool;
import io.coxswain.server.memory.FairQueue;
import io.coxswain.server.memory.Holder;
import io.coxswain.server.memory.Holdings;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.memory.Share;
import io.coxswain.server.pacing.Pacing;
import io.coxswain.server.world.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Requests that have begun to arrive, booked in [Share#REQUESTS]. Thread-safe, never blocks.
///
/// Requests up to [#WINDOW_BYTES] come in freely. A larger one is held back after that much until memory has room for all of it; half of
/// the share is for those, and holders take turns. So clients that write large values are slowed down, not refused, and one that
/// never finishes keeps nobody out for long.
///
/// A call can keep its request for as long as it is open, so requests also count against [#openRequests()] until their calls end.
public final class InboundBudget {
  /// The flow-control window with which every HTTP/2 stream begins (RFC 9113, 6.9.2).
  public static final int WINDOW_BYTES = 65_535;

  /// The fixed cost of a stream covers a request of this size.
  public static final int SMALL_REQUEST_BYTES = 2048;

  /// A request that waits longer for its turn is refused.
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// While others need the memory, a request of which nothing more comes for so long is refused.
  private static final long SILENCE_NANOS_MAX = Duration.ofSeconds(3).toNanos();

  /// Long calls don't keep others out: after this the bytes of a complete request count only against [#openRequests()].
  private static final long SERVICE_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// Where a request comes from. Called under a lock: schedule, and return at once.
  public interface Sender {
    /// Keeps the client from sending more of it. On the thread that tells what has come.
    void pause();

    /// Lets the client send all of it.
    void resume(long bytes);

    /// Refuses it, because memory has no room for it.
    void refuse();
  }

  private enum State {
    /// Small, or not begun.
    FREE,
    /// Held back until its turn comes.
    WAITING,
    /// All of it is booked, while it arrives and while it is served.
    ADMITTED,
    SERVED,
    ENDED
  }

  private final Ledger memory;
  private final Clock clock;
  private final ConnectionLimit connections;
  private final int bodyBytesMax;

  private final FairPool openRequests;
  private final FairQueue<Arrival> waiting = new FairQueue<>();

  /// Small requests, and the first bytes of large ones that wait.
  private final Holdings<Arrival> unadmittedBytes = new Holdings<>();

  /// The one that was silent for longest comes first.
  private final SequencedSet<Arrival> free = new LinkedHashSet<>();

  private final Collection<Arrival> admitted = new LinkedHashSet<>();
  private final Holdings<Arrival> admittedBytes = new Holdings<>();

  /// @param bodyBytesMax of one HTTP request
  public InboundBudget(Ledger memory, Clock clock, int bodyBytesMax, Users users, Pacing pacing) {
    this.memory = memory;
    this.clock = clock;
    this.connections = new ConnectionLimit(memory, clock, users, pacing);
    this.openRequests = new FairPool(memory.plan()::openRequestBytes);
    this.bodyBytesMax = bodyBytesMax;
  }

  public ConnectionLimit connections() {
    return connections;
  }

  public int bodyBytesMax() {
    return bodyBytesMax;
  }

  public FairPool openRequests() {
    return openRequests;
  }

  /// The bytes that a request takes from [#openRequests()]. One request always fits into an idle pool, however high `--max-request-bytes` is.
  public long retainedCost(long bytes) {
    return Math.min(bytes, openRequests.capacity() / 2);
  }

  /// @param heldPerByte how much memory a byte of it takes until it is served
  public Arrival begin(Holder holder, int heldPerByte, Sender sender) {
    return new Arrival(holder, heldPerByte, sender);
  }

  /// Refuses requests that have waited too long or keep others waiting. To be called once a second or more often.
  public synchronized void tick() {
    connections.tick();
    long now = clock.nanoTime();
    for (Arrival each : List.copyOf(admitted)) {
      if (each.state == State.SERVED && now - each.sinceNanos >= SERVICE_NANOS_MAX) {
        each.end();
      } else if (each.state == State.ADMITTED
          && !waiting.isEmpty()
          && now - each.sinceNanos >= SILENCE_NANOS_MAX) {
        each.refuse();
      }
    }
    evictSlowSenders(now);
    waiting.stream()
        .filter(each -> now - each.sinceNanos >= WAIT_NANOS_MAX)
        .toList()
        .forEach(Arrival::refuse);
    admitNext();
  }

  /// A sender that trickles bytes is never silent. The largest holder loses such requests when a smaller holder waits.
  private void evictSlowSenders(long now) {
    for (Arrival next : waiting.lines().stream().map(SequencedSet::getFirst).toList()) {
      long level = admittedBytes.heldBy(next.holder) + next.cost();
      for (Arrival slow : List.copyOf(admittedBytes.itemsOfLargestAbove(level))) {
        if (next.state != State.WAITING
            || now - next.sinceNanos < SILENCE_NANOS_MAX
            || now - slow.admittedNanos < SILENCE_NANOS_MAX) {
          break;
        }
        if (slow.state == State.SERVED) {
          slow.end();
        } else {
          slow.refuse();
        }
      }
    }
  }

  /// When small requests fill the share, rejects those that have stalled, and then the newest of the largest holder.
  private void makeRoomFor(Arrival last) {
    while (isOverdrawn() && (last.state == State.FREE || last.state == State.WAITING)) {
      if (!free.isEmpty() && clock.nanoTime() - free.getFirst().sinceNanos >= SILENCE_NANOS_MAX) {
        free.getFirst().refuse();
      } else {
        SequencedSet<Arrival> larger =
            unadmittedBytes.itemsOfLargestAbove(unadmittedBytes.heldBy(last.holder));
        (larger.isEmpty() ? last : larger.getLast()).refuse();
      }
    }
  }

  /// A single request that takes more than half of the share leaves the other half alone.
  private boolean isOverdrawn() {
    long all = memory.bytesMax(Share.REQUESTS);
    long byOne = Math.max(0, admittedBytes.total() - all / 2);
    return memory.taken(Share.REQUESTS) - byOne > all;
  }

  private void admitNext() {
    for (Arrival next = nextThatFits(); next != null; next = nextThatFits()) {
      next.admit();
      next.sender.resume(next.announced);
    }
  }

  private @Nullable Arrival nextThatFits() {
    Arrival next = waiting.peek();
    if (next == null || !fits(next.cost())) {
      return null;
    }
    waiting.served(next.holder, next);
    return next;
  }

  private boolean fits(long bytes) {
    return admitted.isEmpty()
        || admittedBytes.total() + bytes <= memory.bytesMax(Share.REQUESTS) / 2;
  }

  /// One request, or one message of a stream of them.
  public final class Arrival {
    private final Holder holder;
    private final int heldPerByte;
    private final Sender sender;
    private State state = State.FREE;
    private long announced;
    private long booked;
    private long sinceNanos;
    private long admittedNanos;

    private Arrival(Holder holder, int heldPerByte, Sender sender) {
      this.holder = holder;
      this.heldPerByte = heldPerByte;
      this.sender = sender;
    }

    /// Tells how much has come of a request that is incomplete.
    ///
    /// @param all how long it will be
    public void holds(long bytes, long all) {
      synchronized (InboundBudget.this) {
        if (state == State.SERVED) {
          end(); // this is the next message of the stream
        }
        switch (state) {
          case FREE -> begin(bytes, all);
          case WAITING -> {
            book(bytes * heldPerByte);
            makeRoomFor(this);
          }
          case ADMITTED -> sinceNanos = clock.nanoTime();
          case SERVED, ENDED -> {}
        }
      }
    }

    /// All of it is here. An admitted request keeps its turn until it is answered, unless it is
    /// one that waits: that counts only against [#openRequests()] from here on.
    ///
    /// @param target the gRPC method or HTTP path
    public void isComplete(CharSequence target) {
      synchronized (InboundBudget.this) {
        if (state == State.ADMITTED && !WaitingRoutes.contains(target)) {
          state = State.SERVED;
          sinceNanos = clock.nanoTime();
        } else if (state != State.SERVED) {
          end();
        }
      }
    }

    /// It was answered, or its client has gone. More than once is fine.
    public void isOver() {
      synchronized (InboundBudget.this) {
        end();
      }
    }

    /// The next message may follow on the same stream.
    private void end() {
      if (state == State.ENDED) {
        return;
      }
      leave();
      state = State.FREE;
      admitNext();
    }

    private void refuse() {
      if (state != State.ENDED) {
        leave();
        state = State.ENDED;
        sender.refuse();
        admitNext();
      }
    }

    private void leave() {
      switch (state) {
        case FREE -> free.remove(this);
        case WAITING -> waiting.remove(holder, this);
        case ADMITTED, SERVED -> {
          admitted.remove(this);
          admittedBytes.set(holder, this, 0);
        }
        case ENDED -> {}
      }
      book(0);
    }

    private void begin(long bytes, long all) {
      announced = Math.min(all, bodyBytesMax); // what is longer is refused when it is read
      sinceNanos = clock.nanoTime();
      free.remove(this);
      free.add(this);
      book(bytes * heldPerByte);
      if (all > WINDOW_BYTES) {
        askForTurn();
      }
      if (state != State.ADMITTED) {
        makeRoomFor(this);
      }
    }

    private void askForTurn() {
      free.remove(this);
      if (waiting.isEmpty() && fits(cost())) {
        admit();
        sender.resume(announced);
      } else {
        state = State.WAITING;
        waiting.add(holder, this);
        sender.pause();
      }
    }

    private void admit() {
      state = State.ADMITTED;
      sinceNanos = clock.nanoTime();
      admitted.add(this);
      admittedNanos = sinceNanos;
      admittedBytes.set(holder, this, cost());
      book(cost());
    }

    private long cost() {
      return announced * heldPerByte;
    }

    private void book(long bytes) {
      if (bytes > booked) {
        memory.take(Share.REQUESTS, bytes - booked);
      } else {
        memory.giveBack(Share.REQUESTS, booked - bytes);
      }
      booked = bytes;
      unadmittedBytes.set(holder, this, state == State.ADMITTED ? 0 : bytes);
    }
  }
}
