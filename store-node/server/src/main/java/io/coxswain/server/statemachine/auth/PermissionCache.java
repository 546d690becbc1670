package io.coxswain.server.statemachine.auth;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// Caches each user's merged permissions for the current auth revision. Thread-safe.
final class PermissionCache {
  /// The cache is cleared above this many key ranges. That bounds it to tens of megabytes, even if
  /// many users share a role with many grants.
  private static final int RANGES_MAX = 100_000;

  private final Function<String, Optional<Permissions>> source;
  private volatile PermissionsAtRevision cache = new PermissionsAtRevision(0);

  /// The cache of one auth revision.
  private static final class PermissionsAtRevision {
    private final long revision;
    private final Map<String, Permissions> byUser = new ConcurrentHashMap<>();
    private final AtomicInteger ranges = new AtomicInteger();

    PermissionsAtRevision(long revision) {
      this.revision = revision;
    }
  }

  /// @param source computes a user's current permissions; empty if there is no such user
  PermissionCache(Function<String, Optional<Permissions>> source) {
    this.source = source;
  }

  Optional<Permissions> get(String user, long revision) {
    PermissionsAtRevision current = cache;
    if (current.revision != revision || current.ranges.get() > RANGES_MAX) {
      current = new PermissionsAtRevision(revision);
      cache = current;
    }
    Permissions cached = current.byUser.get(user);
    if (cached != null) {
      return Optional.of(cached);
    }
    Optional<Permissions> found = source.apply(user);
    if (found.isPresent()) {
      current.byUser.put(user, found.get());
      current.ranges.addAndGet(found.get().rangeCount() + 1);
    }
    return found;
  }
}
