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
  private final AtomicLong readIds = new AtomicLong();

  /// A cache entry.
  ///
  /// @param found the result; empty while the read is in progress. An invalidation during the read
  ///     discards its result.
  /// @param ttlMillis how long the entry is valid
  private record Read(long readId, Optional<Found> found, long atMillis, long ttlMillis) {}

  /// A StoreCluster and its objects.
  record Found(StoreClusterView cluster, OwnedObjects ownedObjects) {}

  /// The cached read, if it has not expired.
  Optional<Found> get(ClusterNames names, long nowMillis) {
    return Optional.ofNullable(reads.get(names))
        .filter(read -> nowMillis - read.atMillis() < read.ttlMillis())
        .flatMap(Read::found);
  }

  /// Registers a read. Call this before the first request to the API server.
  ///
  /// @return the ID to pass to [#completeRead]
  long beginRead(ClusterNames names, long nowMillis) {
    long readId = readIds.incrementAndGet();
    reads.put(names, new Read(readId, Optional.empty(), nowMillis, 0));
    return readId;
  }

  /// Stores a read's result, unless the entry was invalidated during the read. [#get] returns the
  /// result only after [#setTtl] has been called.
  void completeRead(ClusterNames names, long readId, Found found) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            read.readId() == readId
                ? new Read(readId, Optional.of(found), read.atMillis(), 0)
                : read);
  }

  /// Replaces the cached StoreCluster after the operator has written only its status.
  void onStatusWritten(ClusterNames names, StoreClusterView updated) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            new Read(
                read.readId(),
                read.found().map(found -> new Found(updated, found.ownedObjects())),
                read.atMillis(),
                read.ttlMillis()));
  }

  /// Sets how long the entry is valid, counted from the start of its read. Zero removes it.
  void setTtl(ClusterNames names, long ttlMillis) {
    reads.computeIfPresent(
        names,
        (_, read) ->
            ttlMillis == 0
                ? null
                : new Read(read.readId(), read.found(), read.atMillis(), ttlMillis));
  }

  void invalidate(ClusterNames names) {
    reads.remove(names);
  }

  /// Removes the entry if it has another version of the StoreCluster.
  void invalidateIfStale(ClusterNames names, String resourceVersion) {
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
