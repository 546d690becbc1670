package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.UsageByHolder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/// Tracks admitted connections by user or host ([Holder]), and chooses which to close when there
/// are too many. Thread-safe.
///
/// @param <C> the connection type
final class OpenConnections<C> {
  /// Limits evictions in order to bound connection churn. An evicted client reconnects immediately
  /// and evicts another client, so evictions could continue endlessly. A rejected client backs off
  /// instead.
  static final int EVICTIONS_PER_TICK = 16;

  private final Map<C, Holder> holders = new HashMap<>();
  private final UsageByHolder<C> holdings = new UsageByHolder<>();
  private int evictions;

  synchronized void add(C connection, Holder holder) {
    holders.put(connection, holder);
    holdings.setItemSize(holder, connection, 1);
  }

  /// Charges a connection to another holder. Does nothing if the connection is not tracked.
  synchronized void reassign(C connection, Holder holder) {
    if (holders.containsKey(connection)) {
      remove(connection);
      add(connection, holder);
    }
  }

  synchronized void remove(C connection) {
    Holder holder = holders.remove(connection);
    if (holder != null) {
      holdings.setItemSize(holder, connection, 0);
    }
  }

  /// Removes and returns a connection to make room for a new connection from `newcomer`. Returns
  /// empty if the new connection must be rejected instead.
  ///
  /// Every connection is anonymous until it logs in. If anonymous connections are the largest
  /// group, a new one replaces the oldest, which has had the most time to log in.
  synchronized Optional<C> evictFor(Holder newcomer) {
    if (evictions >= EVICTIONS_PER_TICK) {
      return Optional.empty();
    }
    SequencedSet<C> candidates =
        holdings.itemsOfLargestHolderAbove(holdings.heldBy(newcomer) + 1).reversed();
    if (candidates.isEmpty() && newcomer.equals(Holder.ANONYMOUS)) {
      candidates = holdings.itemsOf(newcomer);
    }
    evictions += candidates.isEmpty() ? 0 : 1;
    return removeFirst(candidates);
  }

  /// Removes and returns the newest connection of the holder that has the most.
  synchronized Optional<C> evict() {
    return removeFirst(holdings.itemsOfLargestHolderAbove(0).reversed());
  }

  private Optional<C> removeFirst(SequencedSet<C> candidates) {
    Optional<C> first = candidates.stream().findFirst();
    first.ifPresent(this::remove);
    return first;
  }

  synchronized void tick() {
    evictions = 0;
  }

  synchronized int size() {
    return holders.size();
  }

  synchronized List<C> all() {
    return List.copyOf(holders.keySet());
  }
}
