package io.coxswain.server.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.server.contract.RequestFailed;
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

/// Linearizable reads that wait for their index. All that arrive in one turn of the lane share a round; a
/// round takes nobody in after it was asked, because its response could then be older than the read (etcd #20418). The core repeats lost
/// requests, so a round is asked again, under a fresh ID, only when the core drops it. Confined to the consensus lane.
public final class ReadIndexBatches {
  /// Reads that may wait at this member; more are turned away.
  private static final int WAITING_MAX = 100_000;

  private final LongSupplier freshId;

  private final Map<Long, Round> asked = new HashMap<>();
  private List<ConsensusEvent.Read> arriving = new ArrayList<>();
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
    arriving.add(read);
  }

  /// Closes the round of everything that has arrived; the id to ask the core with, if there is anybody.
  public OptionalLong close(long nowNanos) {
    if (arriving.isEmpty()) {
      return OptionalLong.empty();
    }
    long id = freshId.getAsLong();
    asked.put(id, new Round(arriving, nowNanos));
    arriving = new ArrayList<>();
    return OptionalLong.of(id);
  }

  /// The readers of an answered round; empty if it was asked again under another id meanwhile.
  List<ConsensusEvent.Read> answered(long id) {
    Round round = asked.remove(id);
    if (round == null) {
      return List.of();
    }
    waiting -= round.readers.size();
    return round.readers;
  }

  /// The core will not answer this round: its readers join the next one.
  void dropped(long id) {
    Round round = asked.remove(id);
    if (round != null) {
      arriving.addAll(round.readers);
    }
  }

  /// Counts each round once that has waited for `slowNanos`. Its readers keep waiting for the response.
  public void countSlow(long nowNanos, long slowNanos) {
    for (Round round : asked.values()) {
      if (!round.counted && nowNanos - round.askedNanos >= slowNanos) {
        round.counted = true;
        slow.increment();
      }
    }
  }

  /// Fails the readers that `chosen` picks.
  void fail(Predicate<ConsensusEvent.Read> chosen, WireError error) {
    asked.values().forEach(round -> fail(round.readers, chosen, error));
    fail(arriving, chosen, error);
  }

  /// Reads that failed, since the start. Any thread.
  long failed() {
    return failed.get();
  }

  /// Rounds that had no response in the usual time, since the start. Any thread.
  public long slow() {
    return slow.sum();
  }

  int size() {
    return waiting;
  }

  private void fail(
      List<ConsensusEvent.Read> readers, Predicate<ConsensusEvent.Read> chosen, WireError error) {
    Iterator<ConsensusEvent.Read> each = readers.iterator();
    while (each.hasNext()) {
      ConsensusEvent.Read read = each.next();
      if (chosen.test(read)) {
        each.remove();
        waiting--;
        failed.incrementAndGet();
        read.reader().completeExceptionally(new RequestFailed(error));
      }
    }
  }

  private static final class Round {
    private final List<ConsensusEvent.Read> readers;
    private final long askedNanos;
    private boolean counted;

    Round(List<ConsensusEvent.Read> readers, long askedNanos) {
      this.readers = readers;
      this.askedNanos = askedNanos;
    }
  }
}
