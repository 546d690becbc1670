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
  private final Set<Long> inFlight = new HashSet<>();
  private final Map<Long, EntryBuffer> results = new HashMap<>();
  private List<Ready.LogRead> requests = new ArrayList<>();

  /// Returns the entries from `from` up to `to` if they were read in this turn: as many as fit in
  /// `bytesMax`, but at least one. Otherwise requests a read and returns none.
  List<Entry> getOrRequest(long from, long to, long bytesMax) {
    EntryBuffer read = results.get(from);
    if (read != null) {
      return read.slice(from, to, bytesMax);
    }
    if (inFlight.add(from)) {
      requests.add(new Ready.LogRead(from, bytesMax));
    }
    return List.of();
  }

  boolean isInFlight(long from) {
    return inFlight.contains(from);
  }

  void complete(long from, List<Entry> entries) {
    inFlight.remove(from);
    if (!entries.isEmpty()) {
      results.put(from, EntryBuffer.of(from - 1, 0, entries));
    }
  }

  boolean hasRequests() {
    return !requests.isEmpty();
  }

  /// Discards this turn's results, and returns the new read requests.
  List<Ready.LogRead> endTurn() {
    results.clear();
    List<Ready.LogRead> reads = requests;
    requests = new ArrayList<>();
    return reads;
  }
}
