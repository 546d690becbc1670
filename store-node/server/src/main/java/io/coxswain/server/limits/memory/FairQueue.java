package io.coxswain.server.limits.memory;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A queue that serves holders round-robin, however many items each has. Not thread-safe.
///
/// @param <T> a waiting item
public final class FairQueue<T> {
  private final LinkedHashMap<Holder, SequencedSet<T>> holderQueues = new LinkedHashMap<>();

  /// Adds an item unless it is already waiting.
  public void add(Holder holder, T item) {
    holderQueues.computeIfAbsent(holder, _ -> new LinkedHashSet<>()).add(item);
  }

  /// Removes an item, if present, without changing its holder's position in the round-robin order.
  public void remove(Holder holder, T item) {
    SequencedSet<T> queue = holderQueues.get(holder);
    if (queue != null && queue.remove(item) && queue.isEmpty()) {
      holderQueues.remove(holder);
    }
  }

  /// Removes an item, and moves its holder behind all others.
  public void markServed(Holder holder, T item) {
    remove(holder, item);
    SequencedSet<T> queue = holderQueues.get(holder);
    if (queue != null) {
      holderQueues.putLast(holder, queue);
    }
  }

  /// The oldest item of the holder whose turn it is, or null if the queue is empty.
  public @Nullable T peek() {
    return holderQueues.isEmpty() ? null : holderQueues.firstEntry().getValue().getFirst();
  }

  /// Returns a view of the non-empty per-holder queues in round-robin order, each with its oldest
  /// item first.
  public Collection<SequencedSet<T>> holderQueues() {
    return holderQueues.values();
  }

  public Stream<T> stream() {
    return holderQueues.values().stream().flatMap(Collection::stream);
  }

  public boolean isEmpty() {
    return holderQueues.isEmpty();
  }
}
