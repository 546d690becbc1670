package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Batches the linearizable reads that wait for a read index. All reads that arrive in one turn of
/// the lane share a round. No read joins a round that has started, because the round's read index
/// could then be older than the read (etcd #20418). The core resends lost requests, so a round is
/// retried, with a new ID, only when the core drops it. Confined to the consensus lane.
public final class ReadIndexBatches {
  /// The limit on pending reads. Further reads are rejected.
  private static final int WAITING_MAX = 100_000;

  private final LongSupplier freshId;

  private final Map<Long, Round> inFlight = new HashMap<>();
  private List<ConsensusEvent.Read> queued = new ArrayList<>();
  private int waiting;
  private final AtomicLong failed = new AtomicLong();
  private final LongAdder slow = new LongAdder();

  public ReadIndexBatches(LongSupplier freshId) {
    this.freshId = freshId;
  }

  public void add(ConsensusEvent.Read read) {
    if (waiting >= WAITING_MAX) {
      read.reader().completeExceptionally(new RequestFailed(WireError.TOO_MANY_REQUESTS));
      return;
    }
    waiting++;
    queued.add(read);
  }

  /// Starts a round for the queued reads. Returns its request ID, or empty if no read is queued.
  public OptionalLong startRound(long nowNanos) {
    if (queued.isEmpty()) {
      return OptionalLong.empty();
    }
    long id = freshId.getAsLong();
    inFlight.put(id, new Round(queued, nowNanos));
    queued = new ArrayList<>();
    return OptionalLong.of(id);
  }

  /// Removes a confirmed round and returns its reads. Returns none if the round was already retried
  /// with another ID.
  List<ConsensusEvent.Read> completeRound(long id) {
    Round round = inFlight.remove(id);
    if (round == null) {
      return List.of();
    }
    waiting -= round.readers.size();
    return round.readers;
  }

  /// Moves the reads of a round that the core dropped to the next round.
  void retryRound(long id) {
    Round round = inFlight.remove(id);
    if (round != null) {
      queued.addAll(round.readers);
    }
  }

  /// Counts each ReadIndex round once as slow when it has been pending for `slowNanos`. The reads
  /// of a slow round keep waiting.
  public void countSlowRounds(long nowNanos, long slowNanos) {
    for (Round round : inFlight.values()) {
      if (!round.counted && nowNanos - round.startNanos >= slowNanos) {
        round.counted = true;
        slow.increment();
      }
    }
  }

  /// Fails the reads that match `filter`.
  void fail(Predicate<ConsensusEvent.Read> filter, WireError error) {
    inFlight.values().forEach(round -> fail(round.readers, filter, error));
    fail(queued, filter, error);
  }

  /// The number of reads that have failed since startup. Thread-safe.
  long failedReads() {
    return failed.get();
  }

  /// The number of rounds since startup that exceeded the slow-read threshold. Thread-safe.
  public long slowRounds() {
    return slow.sum();
  }

  int size() {
    return waiting;
  }

  private void fail(
      List<ConsensusEvent.Read> readers, Predicate<ConsensusEvent.Read> filter, WireError error) {
    Iterator<ConsensusEvent.Read> each = readers.iterator();
    while (each.hasNext()) {
      ConsensusEvent.Read read = each.next();
      if (filter.test(read)) {
        each.remove();
        waiting--;
        failed.incrementAndGet();
        read.reader().completeExceptionally(new RequestFailed(error));
      }
    }
  }

  private static final class Round {
    private final List<ConsensusEvent.Read> readers;
    private final long startNanos;
    private boolean counted;

    Round(List<ConsensusEvent.Read> readers, long startNanos) {
      this.readers = readers;
      this.startNanos = startNanos;
    }
  }
}
