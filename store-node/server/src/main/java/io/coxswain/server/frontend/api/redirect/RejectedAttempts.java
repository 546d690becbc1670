package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Remembers rejected attempts, to recognize a client that keeps retrying on this member.
/// Thread-safe.
final class RejectedAttempts {
  /// Limits the map to about 1 MB. A retry of an evicted attempt is treated as a first attempt.
  private static final int ENTRIES_MAX = 4096;

  private final SequencedMap<Attempt, Series> rejected = new LinkedHashMap<>();

  private record Series(long sinceNanos, long expiresNanos, int count) {}

  /// Records a rejection. An equal attempt that arrives within `window` counts as a retry.
  synchronized void recordRejection(Attempt attempt, Duration window, long nowNanos) {
    Series before = findUnexpired(attempt, nowNanos).orElse(new Series(nowNanos, nowNanos, 0));
    rejected.putLast(
        attempt, new Series(before.sinceNanos(), nowNanos + window.toNanos(), before.count() + 1));
    if (rejected.size() > ENTRIES_MAX) {
      rejected.pollFirstEntry();
    }
  }

  /// Returns the time since the attempt was first rejected, or empty if it is not a retry.
  synchronized Optional<Duration> timeSinceFirstRejection(Attempt attempt, long nowNanos) {
    return findUnexpired(attempt, nowNanos)
        .map(series -> Duration.ofNanos(nowNanos - series.sinceNanos()));
  }

  /// Matches a retry to one recorded rejection of the same request, and removes that rejection from
  /// the count. Returns false if no rejection is left to match.
  synchronized boolean tryMatchRetry(Attempt attempt, long nowNanos) {
    Optional<Series> found = findUnexpired(attempt, nowNanos).filter(series -> series.count() > 0);
    found.ifPresent(series ->
        rejected.put(
            attempt, new Series(series.sinceNanos(), series.expiresNanos(), series.count() - 1)));
    return found.isPresent();
  }

  synchronized void forget(Attempt attempt) {
    rejected.remove(attempt);
  }

  synchronized void clear() {
    rejected.clear();
  }

  private Optional<Series> findUnexpired(Attempt attempt, long nowNanos) {
    return Optional.ofNullable(rejected.get(attempt))
        .filter(series -> series.expiresNanos() - nowNanos >= 0);
  }
}
