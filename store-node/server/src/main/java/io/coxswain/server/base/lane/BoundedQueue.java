package io.coxswain.server.base.lane;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// A bounded, lock-free FIFO queue for many producers and one consumer.
///
/// A producer reserves a slot by advancing `tail`, and then fills it. The consumer clears a slot,
/// and then advances `head`. While the head slot is reserved but not filled, the queue appears
/// empty. Filling is a volatile write, which prevents lost wake-ups: either the consumer sees the
/// element, or the producer sees afterwards that the consumer is going to sleep.
final class BoundedQueue<E> {
  private final int capacity;
  private final int mask;
  private final AtomicReferenceArray<@Nullable E> slots;
  private final AtomicLong tail = new AtomicLong();
  private final AtomicLong head = new AtomicLong();

  BoundedQueue(int capacity) {
    this.capacity = capacity;
    int length = Integer.highestOneBit(Math.max(1, capacity - 1)) << 1;
    this.mask = length - 1;
    this.slots = new AtomicReferenceArray<>(length);
  }

  /// Returns false if the queue is full.
  boolean offer(E element) {
    long position;
    do {
      position = tail.get();
      if (position - head.get() >= capacity) {
        return false;
      }
    } while (!tail.compareAndSet(position, position + 1));
    slots.set((int) position & mask, element);
    return true;
  }

  /// Removes and returns the oldest element, or null if none is ready. Only the consumer thread may
  /// call this.
  @Nullable E poll() {
    long position = head.get();
    int slot = (int) position & mask;
    E element = slots.get(slot);
    if (element != null) {
      slots.setPlain(slot, null);
      head.setRelease(position + 1);
    }
    return element;
  }

  /// Whether no element is ready to be polled. Only the consumer thread may call this.
  boolean isEmpty() {
    return slots.get((int) head.get() & mask) == null;
  }

  /// The number of elements, including reserved slots that are not filled yet.
  int size() {
    long waiting = tail.get() - head.get();
    return (int) Math.max(0, Math.min(waiting, capacity));
  }
}
