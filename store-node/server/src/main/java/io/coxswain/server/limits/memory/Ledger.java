package io.coxswain.server.limits.memory;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Counts the bytes in use in each [Share] of a [MemoryPlan]. Thread-safe and non-blocking.
///
/// Callers must release exactly the bytes that they reserved, once. The ledger keeps only totals.
public final class Ledger {
  private record Account(AtomicLong taken, AtomicLong peak) {
    void updatePeak(long now) {
      if (now > peak.get()) {
        peak.accumulateAndGet(now, Math::max);
      }
    }
  }

  private final MemoryPlan plan;

  /// The usage of each share. The map is read-only after construction, so it needs no lock.
  private final Map<Share, Account> accounts = new EnumMap<>(Share.class);

  private final Map<Share, LongSupplier> measured = new ConcurrentHashMap<>();

  public Ledger(MemoryPlan plan) {
    this.plan = plan;
    for (Share share : Share.values()) {
      accounts.put(share, new Account(new AtomicLong(), new AtomicLong()));
    }
  }

  public MemoryPlan plan() {
    return plan;
  }

  /// Reserves bytes if they fit into the share.
  ///
  /// @param bytes 0 or more
  /// @return false, without reserving anything, if the share would be exceeded
  public boolean tryReserve(Share share, long bytes) {
    requireNonNegative(bytes);
    long bound = bytesMax(share);
    Account account = account(share);
    AtomicLong taken = account.taken();
    for (long before = taken.get(); bytes <= bound - before; before = taken.get()) {
      if (taken.compareAndSet(before, before + bytes)) {
        account.updatePeak(before + bytes);
        return true;
      }
    }
    return false;
  }

  /// Reserves bytes that are already allocated, even if they exceed the share.
  ///
  /// @param bytes 0 or more
  public void reserve(Share share, long bytes) {
    requireNonNegative(bytes);
    Account account = account(share);
    account.updatePeak(account.taken().addAndGet(bytes));
  }

  /// Releases reserved bytes.
  ///
  /// @param bytes 0 or more
  /// @throws IllegalStateException if more is released than was reserved
  public void release(Share share, long bytes) {
    requireNonNegative(bytes);
    AtomicLong taken = account(share).taken();
    long left = taken.addAndGet(-bytes);
    if (left < 0) {
      taken.addAndGet(bytes);
      throw new IllegalStateException(
          "%d bytes were released to %s, which is %d more than were reserved"
              .formatted(bytes, share.label(), -left));
    }
  }

  /// Changes the size of a reservation, even if it then exceeds the share.
  public void resize(Share share, long fromBytes, long toBytes) {
    if (toBytes > fromBytes) {
      reserve(share, toBytes - fromBytes);
    } else {
      release(share, fromBytes - toBytes);
    }
  }

  /// Sets the usage of a share whose single owner keeps its own count. The usage may exceed the
  /// limit.
  public void setUsed(Share share, long bytes) {
    requireNonNegative(bytes);
    Account account = account(share);
    account.taken().set(bytes);
    account.updatePeak(bytes);
  }

  /// Makes the ledger read a share's usage from a component that already tracks it.
  ///
  /// @param bytes must be cheap and callable from any thread
  public void setUsageSupplier(Share share, LongSupplier bytes) {
    measured.put(share, bytes);
  }

  /// Returns the bytes currently in use.
  public long used(Share share) {
    LongSupplier known = measured.get(share);
    return known == null ? account(share).taken().get() : known.getAsLong();
  }

  /// Returns the highest usage so far, or the current usage for a share registered with [#setUsageSupplier].
  public long peak(Share share) {
    return Math.max(account(share).peak().get(), used(share));
  }

  public boolean isFull(Share share) {
    return used(share) >= bytesMax(share);
  }

  public long bytesMax(Share share) {
    return share.bytesMax(plan);
  }

  private Account account(Share share) {
    return Objects.requireNonNull(accounts.get(share));
  }

  private static void requireNonNegative(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("bytes must be >= 0, were " + bytes);
    }
  }
}
