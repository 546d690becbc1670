package io.coxswain.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks disk reads of evicted entries. Each read completes once, and its requester then retries.
/// Followers that lag at the same index share a read.
///
/// The number of reads is bounded, because each follower and the state machine need only one index
/// at a time.
final class EvictedReads {
  private final Set<Long> underWay = new HashSet<>();
  private final Map<Long, EntryBuffer> answers = new HashMap<>();
  private List<Ready.LogRead> asked = new ArrayList<>();

  /// Returns the entries from `from` up to `to` if they were read in this turn: as many as fit in
  /// `bytesMax`, but at least one. Otherwise requests a read and returns none.
  List<Entry> takeOrAsk(long from, long to, long bytesMax) {
    EntryBuffer read = answers.get(from);
    if (read != null) {
      return read.slice(from, to, bytesMax);
    }
    if (underWay.add(from)) {
      asked.add(new Ready.LogRead(from, bytesMax));
    }
    return List.of();
  }

  boolean isUnderWay(long from) {
    return underWay.contains(from);
  }

  void answered(long from, List<Entry> entries) {
    underWay.remove(from);
    if (!entries.isEmpty()) {
      answers.put(from, EntryBuffer.of(from - 1, 0, entries));
    }
  }

  boolean wantsMore() {
    return !asked.isEmpty();
  }

  /// Discards this turn's results, and returns the new read requests.
  List<Ready.LogRead> endTurn() {
    answers.clear();
    List<Ready.LogRead> reads = asked;
    asked = new ArrayList<>();
    return reads;
  }
}
