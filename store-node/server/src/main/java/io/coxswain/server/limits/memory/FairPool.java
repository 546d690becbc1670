package io.coxswain.server.limits.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.LongSupplier;

/// A bounded pool with max-min fair shares. Thread-safe.
///
/// One holder may use the whole pool. When the pool is full, a request evicts the newest
/// reservations of the largest holder, provided that this holder has more than the requester would
/// have afterwards. Otherwise the request is rejected. A holder that stays within an equal share is
/// therefore neither rejected nor evicted.
public final class FairPool {
  private final LongSupplier capacity;
  private final UsageByHolder<Reservation> holdings = new UsageByHolder<>();
  private long rejected;

  /// The total size of all reservations. It can be read without the lock.
  private volatile long used;

  /// @param capacity supplies the capacity, which may change; while usage exceeds the capacity,
  ///     total usage cannot grow
  public FairPool(LongSupplier capacity) {
    this.capacity = capacity;
  }

  /// Creates a reservation of size 0.
  ///
  /// @param evict frees the resource. It runs at most once, on the thread of the request that displaces it, outside the pool's lock.
  public Reservation newReservation(Holder holder, Runnable evict) {
    return new Reservation(holder, evict);
  }

  public long capacity() {
    return capacity.getAsLong();
  }

  public long used() {
    return used;
  }

  /// The number of rejected requests and evicted reservations.
  public synchronized long rejectionCount() {
    return rejected;
  }

  /// The amount of the pool that is reserved for one resource, such as a stream.
  public final class Reservation {
    private final Holder holder;
    private final Runnable evict;
    private long size;
    private boolean released;

    private Reservation(Holder holder, Runnable evict) {
      this.holder = holder;
      this.evict = evict;
    }

    /// Changes the reservation's size, and evicts other reservations if necessary.
    ///
    /// @return false, without changing anything, if the new size is rejected or this reservation
    ///     was already released or evicted
    public boolean tryResize(long wanted) {
      long limit = capacity();
      List<Reservation> evicted = List.of();
      synchronized (FairPool.this) {
        if (released) {
          return false;
        }
        long growth = wanted - size;
        long missing = Math.min(growth, holdings.total() + growth - limit);
        if (missing > 0) {
          evicted = reclaimFromLargestHolders(missing, holdings.heldBy(holder) + growth);
          rejected += Math.max(1, evicted.size());
          if (evicted.isEmpty()) {
            return false;
          }
        }
        size = wanted;
        holdings.setItemSize(holder, this, size);
        used = holdings.total();
      }
      evicted.forEach(each -> each.evict.run());
      return true;
    }

    /// Returns the reservation to the pool. Idempotent.
    public void release() {
      synchronized (FairPool.this) {
        released = true;
        size = 0;
        holdings.setItemSize(holder, this, 0);
        used = holdings.total();
      }
    }
  }

  /// Releases the newest reservations of the holders that use more than `level`, until the amount
  /// `missing` is free. Releases nothing if that would not free enough.
  private List<Reservation> reclaimFromLargestHolders(long missing, long level) {
    List<Reservation> taken = new ArrayList<>();
    long freed = 0;
    while (freed < missing) {
      SequencedSet<Reservation> largest = holdings.itemsOfLargestHolderAbove(level);
      if (largest.isEmpty()) {
        taken.reversed().forEach(each -> holdings.setItemSize(each.holder, each, each.size));
        return List.of();
      }
      Reservation newest = largest.getLast();
      holdings.setItemSize(newest.holder, newest, 0);
      freed += newest.size;
      taken.add(newest);
    }
    taken.forEach(Reservation::release);
    return taken;
  }
}
