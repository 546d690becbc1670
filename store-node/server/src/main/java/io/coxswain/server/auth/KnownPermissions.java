package io.coxswain.server.auth;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// Caches each user's merged permissions for the current auth revision. Thread-safe.
final class KnownPermissions {
  /// The cache is cleared above this many key ranges. That bounds it to tens of megabytes, even if
  /// many users share a role with many grants.
  private static final int RANGES_MAX = 100_000;

  private final Function<String, Optional<Permissions>> source;
  private volatile Known known = new Known(0);

  /// The cache of one auth revision.
  private static final class Known {
    private final long revision;
    private final Map<String, Permissions> byUser = new ConcurrentHashMap<>();
    private final AtomicInteger ranges = new AtomicInteger();

    Known(long revision) {
      this.revision = revision;
    }
  }

  /// @param source computes a user's current permissions; empty if there is no such user
  KnownPermissions(Function<String, Optional<Permissions>> source) {
    this.source = source;
  }

  Optional<Permissions> of(String user, long revision) {
    Known present = known;
    if (present.revision != revision || present.ranges.get() > RANGES_MAX) {
      present = new Known(revision);
      known = present;
    }
    Permissions held = present.byUser.get(user);
    if (held != null) {
      return Optional.of(held);
    }
    Optional<Permissions> found = source.apply(user);
    if (found.isPresent()) {
      present.byUser.put(user, found.get());
      present.ranges.addAndGet(found.get().size() + 1);
    }
    return found;
  }
}
