package io.coxswain.server.memory;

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
  private final LinkedHashMap<Holder, SequencedSet<T>> lines = new LinkedHashMap<>();

  /// Adds an item unless it is already waiting.
  public void add(Holder holder, T item) {
    lines.computeIfAbsent(holder, _ -> new LinkedHashSet<>()).add(item);
  }

  /// Removes an item, if present. Its holder keeps its turn.
  public void remove(Holder holder, T item) {
    SequencedSet<T> line = lines.get(holder);
    if (line != null && line.remove(item) && line.isEmpty()) {
      lines.remove(holder);
    }
  }

  /// Removes an item, and moves its holder behind all others.
  public void served(Holder holder, T item) {
    remove(holder, item);
    SequencedSet<T> line = lines.get(holder);
    if (line != null) {
      lines.putLast(holder, line);
    }
  }

  /// The oldest item of the holder whose turn it is, or null if the queue is empty.
  public @Nullable T peek() {
    return lines.isEmpty() ? null : lines.firstEntry().getValue().getFirst();
  }

  /// Returns a view of the non-empty per-holder queues in round-robin order, each with its oldest
  /// item first.
  public Collection<SequencedSet<T>> lines() {
    return lines.values();
  }

  public Stream<T> stream() {
    return lines.values().stream().flatMap(Collection::stream);
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }
}
