package io.coxswain.operator.observe;

import io.coxswain.operator.view.ClusterNames;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Caches the last read of each cluster until it expires or a watch reports a change. Without it, a
/// thousand idle clusters would load the API server with identical requests. Thread-safe.
final class RecentReads {
  private final Map<ClusterNames, Read> reads = new ConcurrentHashMap<>();
  private final AtomicLong turns = new AtomicLong();

  /// A cache entry.
  ///
  /// @param found the result; empty while the read is in progress. An invalidation during the read
  ///     discards its result.
  /// @param millisMax how long the entry is valid
  private record Read(long turn, Optional<Found> found, long atMillis, long millisMax) {}

  /// A StoreCluster and its objects.
  record Found(StoreClusterView cluster, OwnedObjects belongings) {}

  /// The cached read, if it has not expired.
  Optional<Found> of(ClusterNames names, long nowMillis) {
    return Optional.ofNullable(reads.get(names))
        .filter(read -> nowMillis - read.atMillis() < read.millisMax())
        .flatMap(Read::found);
  }

  /// Registers a read. Call this before the first request to the API server.
  ///
  /// @return the ID to pass to [#end]
  long begin(ClusterNames names, long nowMillis) {
    long turn = turns.incrementAndGet();
    reads.put(names, new Read(turn, Optional.empty(), nowMillis, 0));
    return turn;
  }

  /// Stores a read's result, unless it was invalidated meanwhile. It is used only after [#keep].
  void end(ClusterNames names, long turn, Found found) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            read.turn() == turn ? new Read(turn, Optional.of(found), read.atMillis(), 0) : read);
  }

  /// Replaces the cached StoreCluster after the operator has written only its status.
  void written(ClusterNames names, StoreClusterView now) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            new Read(
                read.turn(),
                read.found().map(found -> new Found(now, found.belongings())),
                read.atMillis(),
                read.millisMax()));
  }

  /// Sets how long the entry is valid, counted from the start of its read. Zero removes it.
  void keep(ClusterNames names, long millisMax) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            millisMax == 0
                ? null
                : new Read(read.turn(), read.found(), read.atMillis(), millisMax));
  }

  void changed(ClusterNames names) {
    reads.remove(names);
  }

  /// Removes the entry if it has another version of the StoreCluster.
  void seen(ClusterNames names, String resourceVersion) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            read.found()
                    .filter(known -> !known.cluster().resourceVersion().equals(resourceVersion))
                    .isPresent()
                ? null
                : read);
  }
}
