package io.coxswain.server.frontend.api;

import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.UsageByHolder;

/// Limits the concurrent lease renewals of all keep-alive streams. When the pool is full, a user or
/// connection with few renewals can still borrow slots from a reserve. Thread-safe.
final class RenewalPool {
  static final int SIZE = 4096;
  static final int RESERVED_PER_HOLDER = 256;

  private final UsageByHolder<Object> borrowed = new UsageByHolder<>();

  /// Lends `stream` one more renewal slot, or returns false if none is available to `holder`.
  ///
  /// @param count the number of slots that the stream has borrowed, including the new one
  synchronized boolean tryBorrowSlot(Holder holder, Object stream, int count) {
    boolean fits =
        borrowed.total() < (borrowed.heldBy(holder) < RESERVED_PER_HOLDER ? 2 * SIZE : SIZE);
    if (fits) {
      borrowed.setItemSize(holder, stream, count);
    }
    return fits;
  }

  synchronized void releaseSlotsAbove(Holder holder, Object stream, int count) {
    borrowed.setItemSize(holder, stream, count);
  }
}
