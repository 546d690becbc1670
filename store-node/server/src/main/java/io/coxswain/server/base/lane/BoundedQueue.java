package io.coxswain.server.base.lane;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A bounded, lock-free FIFO queue. It is linked, so that a large capacity takes no memory.
///
/// Adding is a volatile write, which prevents lost wake-ups: either the consumer sees the element,
/// or the producer sees afterwards that the consumer is going to sleep.
final class BoundedQueue<E> {
  private final int capacity;
  private final Queue<E> elements = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();

  BoundedQueue(int capacity) {
    this.capacity = capacity;
  }

  /// Returns false if the queue is full.
  boolean offer(E element) {
    int before;
    do {
      before = size.get();
      if (before >= capacity) {
        return false;
      }
    } while (!size.compareAndSet(before, before + 1));
    return elements.offer(element);
  }

  /// Removes and returns the oldest element, or null if none is ready.
  @Nullable E poll() {
    E element = elements.poll();
    if (element != null) {
      size.decrementAndGet();
    }
    return element;
  }

  /// Whether no element is ready to be polled.
  boolean isEmpty() {
    return elements.isEmpty();
  }

  /// The number of elements, including those that are being added.
  int size() {
    return size.get();
  }
}
