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

  /// Returns the entries between `from` and `to` if their disk read has completed since the last
  /// [Ready]. The result has as many entries as fit in `bytesMax`, but at least one. Otherwise this
  /// requests a disk read and returns an empty list.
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

  /// Discards the entries that were read since the last [Ready], and returns the new read requests.
  List<Ready.LogRead> takeRequestsAndClearResults() {
    results.clear();
    List<Ready.LogRead> reads = requests;
    requests = new ArrayList<>();
    return reads;
  }
}
