package io.coxswain.server.statemachine.lease;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.FairQueue;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Tracks lease deadlines on the leader and finds expired leases. It is inactive from [#stopTracking()]
/// until the next [#startTracking]. Confined to the lessor's lane.
///
/// A priority queue holds one scheduled check per lease. A renewal updates only the lease's
/// deadline, not the queue. A check that finds a later deadline is rescheduled.
final class Expiry {
  /// Limits the revocations that are proposed but not yet applied, because client requests queue
  /// behind them. Each lease and each attached key counts as 1. A single large lease can exceed the
  /// limit.
  static final int IN_FLIGHT_MAX = 1000;

  /// Replaces [#IN_FLIGHT_MAX] while pacing protects a low-traffic tenant.
  static final int PACED_IN_FLIGHT_MAX = 100;

  /// The CPU time that pacing charges for revoking a lease or deleting one of its keys. It is far
  /// below the charge for a grant, so that the leader can expire leases as fast as all members
  /// together grant them.
  private static final long REVOCATION_NANOS = 25_000;

  /// TTLs are capped at about 95 years, so that deadlines in nanoseconds do not overflow.
  static final long TRACKED_TTL_SECONDS_MAX = 3_000_000_000L;

  private static final long NANOS = 1_000_000_000L;

  private final LeaseStore leaseStore;
  private final Clock clock;
  private final Pacing pacing;

  /// The delay before a revocation is proposed again, because a proposal can be lost.
  private final Supplier<Duration> retry;

  private final Map<Long, Lease> tracked = new HashMap<>();

  private final PriorityQueue<ExpiryCheck> checks = new PriorityQueue<>(ExpiryCheck.SOONEST_FIRST);

  /// The leases with an in-flight revocation, oldest proposal first.
  private final LinkedHashMap<Lease, Revocation> revoking = new LinkedHashMap<>();

  /// The number of leases with an in-flight revocation, plus the number of their keys.
  private long inFlight;

  private final LongAdder expiredCount = new LongAdder();
  private boolean tracking;

  /// Expired leases whose revocation is delayed by pacing, by owner. They can still be renewed.
  private final FairQueue<Lease> deferred = new FairQueue<>();

  private long deferredUntilNanos;

  Expiry(LeaseStore leaseStore, Clock clock, Supplier<Duration> retry, Pacing pacing) {
    this.pacing = pacing;
    this.leaseStore = leaseStore;
    this.clock = clock;
    this.retry = retry;
  }

  /// Starts tracking lease deadlines when this member becomes leader.
  ///
  /// @param remainingNanos returns the remaining TTL of a lease, which may be negative
  /// @param extensionNanos extra time that is added to every deadline
  void startTracking(ToLongFunction<Lease> remainingNanos, long extensionNanos) {
    stopTracking();
    tracking = true;
    for (Lease lease : leaseStore.all()) {
      track(lease, remainingNanos.applyAsLong(lease) + extensionNanos);
    }
  }

  void stopTracking() {
    tracking = false;
    tracked.clear();
    checks.clear();
    deferred.holderQueues().clear();
    revoking.clear();
    inFlight = 0;
  }

  /// Updates the tracking of leases that were granted, revoked or checkpointed.
  ///
  /// @return the IDs of the revoked leases
  List<Long> onLeasesChanged(List<Long> ids) {
    List<Long> removed = new ArrayList<>();
    for (Long id : ids) {
      Lease lease = leaseStore.find(id);
      if (lease == null) {
        removed.add(id);
        untrack(id);
        continue;
      }
      lease.recordChange(clock.nanoTime());
      if (tracking && tracked.get(id) != lease) {
        untrack(id);
        track(lease, cappedTtlNanos(lease.ttlSeconds()));
      }
    }
    return removed;
  }

  /// Extends the deadline to the full TTL after `fromNanos`. Never shortens it.
  void renew(Lease lease, long fromNanos) {
    lease.extendDeadline(fromNanos + cappedTtlNanos(lease.ttlSeconds()));
  }

  boolean isTracking() {
    return tracking;
  }

  Collection<Lease> trackedLeases() {
    return tracked.values();
  }

  /// Whether the lease has expired and its revocation is in flight. It cannot be renewed then.
  boolean isRevoking(Lease lease) {
    return revoking.containsKey(lease);
  }

  /// Returns the IDs of the leases to revoke, including retries, within the in-flight limit.
  List<Long> takeLeasesToRevoke() {
    long now = clock.nanoTime();
    List<Long> expired = new ArrayList<>();
    while (!revoking.isEmpty() && revoking.firstEntry().getValue().retryNanos() - now <= 0) {
      Lease late = revoking.firstEntry().getKey();
      clearRevocation(late);
      startRevocation(late, now, expired);
    }
    while (canRunExpiryCheck() && checks.element().atNanos() - now <= 0) {
      Lease lease = checks.remove().lease();
      if (lease.deadlineNanos() - now <= 0 && pacing.isPacing()) {
        deferred.add(ownerOf(lease), lease);
      } else {
        expireIfDue(lease, now, expired);
      }
    }
    for (Lease lease = nextDeferredLease(); lease != null; lease = nextDeferredLease()) {
      deferred.markServed(ownerOf(lease), lease);
      expireIfDue(lease, now, expired);
    }
    deferredUntilNanos = now + Pacing.RETRY_NANOS;
    return expired;
  }

  private @Nullable Lease nextDeferredLease() {
    if (inFlight < (pacing.isPacing() ? PACED_IN_FLIGHT_MAX : IN_FLIGHT_MAX)) {
      for (SequencedSet<Lease> queue : deferred.holderQueues()) {
        if (!pacing.mustWait(ownerOf(queue.getFirst()), Work.LEASE_EXPIRY)) {
          return queue.getFirst();
        }
      }
    }
    return null;
  }

  private void expireIfDue(Lease lease, long now, List<Long> expired) {
    if (!isTracked(lease)) {
      return;
    }
    if (lease.deadlineNanos() - now > 0) {
      checks.add(new ExpiryCheck(lease, lease.deadlineNanos()));
    } else {
      expiredCount.increment();
      pacing.charge(
          ownerOf(lease), Work.LEASE_EXPIRY, REVOCATION_NANOS * (1 + lease.keys().size()));
      startRevocation(lease, now, expired);
    }
  }

  private static Holder ownerOf(Lease lease) {
    return lease.owner().isEmpty() ? Holder.INTERNAL : Holder.user(lease.owner());
  }

  /// Returns the number of leases that have expired since startup. Thread-safe.
  long expiredCount() {
    return expiredCount.sum();
  }

  /// Returns the time of the next [#takeLeasesToRevoke()] call; `Long.MAX_VALUE` if none is scheduled.
  long nextDeadlineNanos() {
    long next = nextCheckOrRetryNanos();
    return !deferred.isEmpty() && (next == Long.MAX_VALUE || deferredUntilNanos - next < 0)
        ? deferredUntilNanos
        : next;
  }

  private long nextCheckOrRetryNanos() {
    if (revoking.isEmpty()) {
      return canRunExpiryCheck() ? checks.element().atNanos() : Long.MAX_VALUE;
    }
    long retry = revoking.firstEntry().getValue().retryNanos();
    return canRunExpiryCheck() && checks.element().atNanos() - retry < 0
        ? checks.element().atNanos()
        : retry;
  }

  private boolean canRunExpiryCheck() {
    return inFlight < IN_FLIGHT_MAX && !checks.isEmpty();
  }

  private void track(Lease lease, long ttlNanos) {
    lease.extendDeadline(clock.nanoTime() + ttlNanos);
    tracked.put(lease.id(), lease);
    checks.add(new ExpiryCheck(lease, lease.deadlineNanos()));
  }

  private void untrack(long id) {
    Lease removed = tracked.remove(id);
    if (removed != null) {
      clearRevocation(removed);
    }
  }

  private void startRevocation(Lease lease, long now, List<Long> expired) {
    Revocation proposed = new Revocation(now + retry.get().toNanos(), 1 + lease.keys().size());
    revoking.putLast(lease, proposed);
    inFlight += proposed.weight();
    expired.add(lease.id());
  }

  /// Removes the lease's in-flight revocation, if it has one.
  private void clearRevocation(Lease lease) {
    Revocation ended = revoking.remove(lease);
    inFlight -= ended == null ? 0 : ended.weight();
  }

  /// Whether this lease object is still tracked. The comparison is by identity, because a new lease
  /// can reuse the ID of a revoked one.
  boolean isTracked(Lease lease) {
    return tracked.get(lease.id()) == lease;
  }

  static long cappedTtlNanos(long ttlSeconds) {
    return Math.min(ttlSeconds, TRACKED_TTL_SECONDS_MAX) * NANOS;
  }

  /// A proposal to revoke a lease.
  ///
  /// @param retryNanos the time at which to propose it again
  /// @param weight one for the lease, plus its number of keys
  private record Revocation(long retryNanos, int weight) {}

  /// A scheduled expiry check of a lease. Monotonic times are compared by subtraction.
  private record ExpiryCheck(Lease lease, long atNanos) {
    static final Comparator<ExpiryCheck> SOONEST_FIRST =
        (one, other) -> {
          long apart = one.atNanos - other.atNanos;
          return apart != 0 ? Long.signum(apart) : Long.compare(one.lease.id(), other.lease.id());
        };
  }
}
