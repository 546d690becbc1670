package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Holdings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/// The admitted connections by holder. It chooses the connection to close when there are too many. Thread-safe.
///
/// @param <C> a connection
final class OpenConnections<C> {
  /// An evicted client reconnects at once and evicts the next one, whereas a rejected client backs off. This bounds the churn.
  static final int EVICTIONS_PER_TICK = 16;

  private final Map<C, Holder> holders = new HashMap<>();
  private final Holdings<C> holdings = new Holdings<>();
  private int evictions;

  synchronized void add(C connection, Holder holder) {
    holders.put(connection, holder);
    holdings.set(holder, connection, 1);
  }

  /// Does nothing for a connection that is not admitted.
  synchronized void reassign(C connection, Holder holder) {
    if (holders.containsKey(connection)) {
      remove(connection);
      add(connection, holder);
    }
  }

  synchronized void remove(C connection) {
    Holder holder = holders.remove(connection);
    if (holder != null) {
      holdings.set(holder, connection, 0);
    }
  }

  /// Removes a connection in favour of a new one, or returns empty if the new one is to be rejected.
  ///
  /// Every user starts as an anonymous connection. If those are the largest holder, the one that has had the most time to log in is removed.
  synchronized Optional<C> evictFor(Holder newcomer) {
    if (evictions >= EVICTIONS_PER_TICK) {
      return Optional.empty();
    }
    SequencedSet<C> candidates =
        holdings.itemsOfLargestAbove(holdings.heldBy(newcomer) + 1).reversed();
    if (candidates.isEmpty() && newcomer.equals(Holder.ANONYMOUS)) {
      candidates = holdings.itemsOf(newcomer);
    }
    evictions += candidates.isEmpty() ? 0 : 1;
    return removeFirst(candidates);
  }

  /// Removes the newest connection of the largest holder.
  synchronized Optional<C> evict() {
    return removeFirst(holdings.itemsOfLargestAbove(0).reversed());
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
