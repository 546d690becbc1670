package io.coxswain.server.base.world;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// A bounded set of strings that forgets each one a fixed time after it was added. Thread-safe.
public final class RecentKeys {
  private final Clock clock;
  private final long lifetimeNanos;
  private final int capacity;
  private final Map<String, Long> addedAtNanos = new HashMap<>();

  public RecentKeys(Clock clock, Duration lifetime, int capacity) {
    this.clock = clock;
    this.lifetimeNanos = lifetime.toNanos();
    this.capacity = capacity;
  }

  /// Adds a key. Returns false without adding it if the key is already present or the set is full.
  public synchronized boolean add(String key) {
    long now = removeExpired();
    return addedAtNanos.size() < capacity && addedAtNanos.putIfAbsent(key, now) == null;
  }

  public synchronized boolean contains(String key) {
    var _ = removeExpired();
    return addedAtNanos.containsKey(key);
  }

  private long removeExpired() {
    long now = clock.nanoTime();
    addedAtNanos.values().removeIf(added -> now - added >= lifetimeNanos);
    return now;
  }
}
