package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Remembers rejected attempts, to recognize a client that finds no other member. Thread-safe.
final class Retries {
  /// About 1 MB. The client of a forgotten attempt is rejected like a new one.
  private static final int ENTRIES_MAX = 4096;

  private final SequencedMap<Attempt, Series> rejected = new LinkedHashMap<>();

  private record Series(long sinceNanos, long expiresNanos, int count) {}

  /// An equal attempt within `window` continues the series of this one.
  synchronized void add(Attempt attempt, Duration window, long nowNanos) {
    Series before = find(attempt, nowNanos).orElse(new Series(nowNanos, nowNanos, 0));
    rejected.putLast(
        attempt, new Series(before.sinceNanos(), nowNanos + window.toNanos(), before.count() + 1));
    if (rejected.size() > ENTRIES_MAX) {
      rejected.pollFirstEntry();
    }
  }

  /// How long the attempt has been repeated. Empty if it is new.
  synchronized Optional<Duration> age(Attempt attempt, long nowNanos) {
    return find(attempt, nowNanos).map(series -> Duration.ofNanos(nowNanos - series.sinceNanos()));
  }

  /// Returns true once for each rejection of an equal attempt.
  synchronized boolean takeOne(Attempt attempt, long nowNanos) {
    Optional<Series> found = find(attempt, nowNanos).filter(series -> series.count() > 0);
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

  private Optional<Series> find(Attempt attempt, long nowNanos) {
    return Optional.ofNullable(rejected.get(attempt))
        .filter(series -> series.expiresNanos() - nowNanos >= 0);
  }
}
