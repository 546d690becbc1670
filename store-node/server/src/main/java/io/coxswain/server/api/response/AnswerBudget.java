package io.coxswain.server.api.response;

import static java.util.Comparator.comparingLong;

import io.coxswain.api.error.WireError;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.memory.FairQueue;
import io.coxswain.server.memory.Holder;
import io.coxswain.server.memory.Holdings;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.memory.Share;
import io.coxswain.server.world.Clock;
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

/// The bytes that answers may take at a time, from when they are built until their clients have taken them. Small answers and large
/// ones have half of the share each, so that neither waits for the other; within a half those who find it taken wait in turn. While
/// somebody waits, a client that has stopped reading loses its answer soon. Thread-safe, never blocks.
///
/// Holders take turns. One that holds more than an eighth of a half cannot use its last quarter, so the others rarely wait for it.
public final class AnswerBudget {
  /// Answers up to this size are built whole.
  static final int SMALL_BYTES_MAX = 256 << 10;

  /// Smaller ones take no more than the stream that carries them: they are not counted.
  static final int TINY_BYTES_MAX = 4 << 10;

  /// Who waits longer for a turn is told to come back later.
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /// Who takes nothing for so long loses the answer.
  private static final long STALL_NANOS_MAX = Duration.ofSeconds(30).toNanos();

  /// The same while others wait. TCP sends lost packets again after 0.2, 0.6, 1.4 and 3 s: their client reads, and has nothing yet.
  private static final long STALL_NANOS_MAX_IF_FULL = Duration.ofSeconds(4).toNanos();

  /// Who was given more at once has so long for each [#SMALL_BYTES_MAX].
  private static final long NANOS_PER_STEP = Duration.ofSeconds(1).toNanos();

  /// Others must have waited for so long.
  private static final long CROWDED_NANOS = Duration.ofSeconds(1).toNanos();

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

  /// Where an answer of this size belongs.
  public Queue queueFor(long bytes) {
    return bytes <= SMALL_BYTES_MAX ? small : large;
  }

  /// Refuses those who have waited too long and takes the answers from those who don't read them. To be called several times a second.
  public void tick() {
    small.tick();
    large.tick();
  }

  /// Those who share one half.
  public final class Queue {
    private final long bytesMax;

    /// Those whose answer has begun and those whose has not take turns: neither can hold up the others, however many there are.
    private final FairQueue<Waiting> begun = new FairQueue<>();

    private final FairQueue<Waiting> newcomers = new FairQueue<>();
    private final SequencedSet<Waiting> newcomersByAge = new LinkedHashSet<>();
    private final Set<Grant> granted = new LinkedHashSet<>();
    private final Holdings<Grant> taken = new Holdings<>();
    private boolean newcomersTurn;
    private boolean newestTurn;

    private Queue(long bytesMax) {
      this.bytesMax = bytesMax;
    }

    /// The most that one answer can have.
    long bytesMax() {
      return bytesMax;
    }

    /// Whether this holder would have to wait now.
    synchronized boolean isFull(Holder holder) {
      return taken.total() >= bytesMax
          || exceedsShare(holder, SMALL_BYTES_MAX)
          || nextLine(newcomers) != null
          || nextLine(begun) != null;
    }

    private boolean exceedsShare(Holder holder, long more) {
      return taken.total() + more > bytesMax / 4 * 3 && taken.heldBy(holder) > bytesMax / 8;
    }

    /// Takes bytes that are there already.
    Grant takeNow(long bytes, ChunkedCall<?, ?> call) {
      return grant(call.origin().holder(), bytes, call::reset);
    }

    /// Waits for a turn for a call, or until the call ends.
    public CompletableFuture<Grant> take(long bytes, boolean hasBegun, ChunkedCall<?, ?> call) {
      Waiting next = enqueue(call.origin().holder(), bytes, hasBegun, call::reset);
      if (!hasBegun && !next.future.isDone()) {
        call.whenEnded(() -> {
          if (removeNewcomer(next)) {
            next.future.completeExceptionally(new RequestFailed(WireError.CANCELED));
          }
        });
      }
      return next.future;
    }

    /// Waits for a turn.
    ///
    /// @param hasBegun whether the client has a part of the answer already: it waits for as long as it takes
    /// @param stalled takes the answer from a client that doesn't read it
    /// @return fails with [WireError#TOO_MANY_REQUESTS] if no turn comes in time
    public CompletableFuture<Grant> take(
        Holder holder, long bytes, boolean hasBegun, Runnable stalled) {
      return enqueue(holder, bytes, hasBegun, stalled).future;
    }

    private Waiting enqueue(Holder holder, long bytes, boolean hasBegun, Runnable stalled) {
      Waiting next = new Waiting(holder, bytes, stalled, clock.nanoTime());
      synchronized (this) {
        (hasBegun ? begun : newcomers).add(holder, next);
        if (!hasBegun) {
          newcomersByAge.add(next);
        }
      }
      serve();
      return next;
    }

    private synchronized boolean removeNewcomer(Waiting waiting) {
      newcomers.remove(waiting.holder, waiting);
      return newcomersByAge.remove(waiting);
    }

    private void serve() {
      for (Waiting next = nextThatFits(); next != null; next = nextThatFits()) {
        // An answer that nobody waits for any more gives back what it gets.
        next.future.complete(next.grant);
      }
    }

    private synchronized @Nullable Waiting nextThatFits() {
      SequencedSet<Waiting> continuing = nextLine(begun);
      Waiting next = continuing == null || newcomersTurn ? nextNewcomer() : null;
      if (next == null && continuing != null) {
        next = continuing.getFirst();
      }
      if (next == null || (taken.total() > 0 && taken.total() + next.bytes > bytesMax)) {
        return null;
      }
      boolean newcomer = newcomersByAge.remove(next);
      newcomersTurn = !newcomer;
      newestTurn ^= newcomer;
      (newcomer ? newcomers : begun).served(next.holder, next);
      next.grant = grant(next.holder, next.bytes, next.stalled);
      return next;
    }

    /// The line of the next holder that is within its share.
    private @Nullable SequencedSet<Waiting> nextLine(FairQueue<Waiting> queue) {
      for (SequencedSet<Waiting> line : queue.lines()) {
        if (!exceedsShare(line.getFirst().holder, line.getFirst().bytes)) {
          return line;
        }
      }
      return null;
    }

    /// The first come, unless they wait for long: then many are likely to be of the kind that doesn't read, and who comes behind them
    /// would be refused before its turn. Those may be many holders, so every second turn then goes to the newest of all.
    private @Nullable Waiting nextNewcomer() {
      SequencedSet<Waiting> line = nextLine(newcomers);
      if (line == null) {
        return null;
      }
      Waiting first = line.getFirst();
      Waiting newest = (newestTurn ? newcomersByAge : line).getLast();
      boolean crowded = clock.nanoTime() - first.sinceNanos >= CROWDED_NANOS;
      return crowded && !exceedsShare(newest.holder, newest.bytes) ? newest : first;
    }

    private synchronized Grant grant(Holder holder, long bytes, Runnable stalled) {
      Grant grant = new Grant(this, holder, stalled, clock.nanoTime());
      grant.change(bytes);
      granted.add(grant);
      return grant;
    }

    private void tick() {
      long now = clock.nanoTime();
      List<Waiting> late;
      List<Grant> unread;
      synchronized (this) {
        late = newcomers.stream().filter(each -> now - each.sinceNanos >= WAIT_NANOS_MAX).toList();
        late.forEach(this::removeNewcomer);
        unread = unread(now);
        unread.addAll(slowOfLargestHolder(now));
      }
      late.forEach(each ->
          each.future.completeExceptionally(new RequestFailed(WireError.TOO_MANY_REQUESTS)));
      unread.forEach(each -> each.stalled.run());
      serve();
    }

    /// A client that reads very slowly is never silent. The largest holder loses such responses before a holder with nothing is rejected.
    private List<Grant> slowOfLargestHolder(long now) {
      Optional<Waiting> starved =
          newcomersByAge.stream()
              .filter(each ->
                  now - each.sinceNanos >= WAIT_NANOS_MAX / 2 && taken.heldBy(each.holder) == 0)
              .findFirst();
      List<Grant> slow = new ArrayList<>();
      if (starved.isPresent()) {
        long wanted = starved.get().bytes;
        long missing = taken.total() + wanted - bytesMax;
        for (Grant grant : taken.itemsOfLargestAbove(Math.max(wanted, bytesMax / 8))) {
          if (missing > 0
              && !grant.takenBack
              && !grant.building
              && now - grant.grantedNanos >= WAIT_NANOS_MAX / 2) {
            grant.takenBack = true;
            slow.add(grant);
          }
          missing -= grant.takenBack ? grant.bytes : 0;
        }
      }
      return slow;
    }

    /// Grants to be taken back: those that were silent for too long, and as many others as it takes to serve those who wait, the most
    /// silent first.
    private List<Grant> unread(long now) {
      long wanted =
          Stream.concat(begun.stream(), newcomers.stream())
              .filter(each -> now - each.sinceNanos >= CROWDED_NANOS)
              .mapToLong(each -> each.bytes)
              .sum();
      List<Grant> mostSilentFirst =
          granted.stream()
              .filter(each -> !each.building)
              .sorted(comparingLong(each -> each.sinceNanos - now))
              .toList();
      List<Grant> unread = new ArrayList<>();
      for (Grant grant : mostSilentFirst) {
        long silence = now - grant.sinceNanos;
        boolean tooLong =
            silence >= STALL_NANOS_MAX || (wanted > 0 && silence >= grant.patienceIfFull());
        if (tooLong && !grant.takenBack) {
          grant.takenBack = true;
          unread.add(grant);
        }
        if (grant.takenBack) {
          wanted -= grant.bytes; // it comes soon
        }
      }
      return unread;
    }
  }

  /// Bytes that an answer has.
  public final class Grant implements ResponsePermit {
    private final Queue queue;
    private final Holder holder;
    private final long grantedNanos;
    private final Runnable stalled;
    private long sinceNanos;
    private long bytes;

    /// What the client is given at once: it shows no sign of life before it has taken that; 0 = everything.
    private long stepBytes;

    private boolean building;
    private boolean takenBack;
    private boolean released;

    private Grant(Queue queue, Holder holder, Runnable stalled, long sinceNanos) {
      this.holder = holder;
      this.grantedNanos = sinceNanos;
      this.queue = queue;
      this.stalled = stalled;
      this.sinceNanos = sinceNanos;
    }

    /// The answer is still being made: the client can't read it before [#step(long)].
    void building() {
      synchronized (queue) {
        building = true;
      }
    }

    /// The client has taken what it was given before, and is given so many bytes now.
    ///
    /// @param next 0 = all that there are
    @Override
    public void step(long next) {
      synchronized (queue) {
        building = false;
        sinceNanos = clock.nanoTime();
        stepBytes = next;
      }
    }

    private long patienceIfFull() {
      long atOnce = stepBytes == 0 ? bytes : stepBytes;
      return Math.clamp(
          NANOS_PER_STEP * Math.ceilDiv(atOnce, SMALL_BYTES_MAX),
          STALL_NANOS_MAX_IF_FULL,
          STALL_NANOS_MAX);
    }

    /// The answer turned out to have another size.
    void resize(long now) {
      synchronized (queue) {
        if (!released) {
          change(now);
        }
      }
      queue.serve();
    }

    /// Waits for a turn with more of the same answer, for as long as it takes.
    CompletableFuture<Grant> another(long bytes) {
      return queue.take(holder, bytes, true, stalled);
    }

    /// The client has taken it, or has gone. More than once is fine.
    @Override
    public void release() {
      synchronized (queue) {
        if (released) {
          return;
        }
        change(0);
        released = true;
        queue.granted.remove(this);
      }
      queue.serve();
    }

    private void change(long now) {
      queue.taken.set(holder, this, now);
      if (now > bytes) {
        ledger.take(Share.ANSWERS, now - bytes);
      } else {
        ledger.giveBack(Share.ANSWERS, bytes - now);
      }
      bytes = now;
    }
  }

  private static final class Waiting {
    private final CompletableFuture<Grant> future = new CompletableFuture<>();
    private final Holder holder;
    private final long bytes;
    private final Runnable stalled;
    private final long sinceNanos;
    private @Nullable Grant grant;

    private Waiting(Holder holder, long bytes, Runnable stalled, long sinceNanos) {
      this.holder = holder;
      this.bytes = bytes;
      this.stalled = stalled;
      this.sinceNanos = sinceNanos;
    }
  }
}
