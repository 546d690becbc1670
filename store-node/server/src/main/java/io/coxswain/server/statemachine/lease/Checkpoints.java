package io.coxswain.server.statemachine.lease;

import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.base.world.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Writes lease checkpoints (remaining TTLs) to the Raft log. Without them, a new leader resets
/// every lease to its full TTL. With frequent leader changes, an abandoned lease would then never
/// expire. The leader writes checkpoints while leader changes are frequent, and all the time if
/// etcd's feature gate `LeaseCheckpoint` is on. Confined to the lessor's lane.
///
/// Invariant: a renewal is acknowledged only after every earlier checkpoint of its lease has been
/// cleared in the Raft log.
final class Checkpoints {

  /// The interval between checkpoint rounds when the feature gate is on.
  static final long ROUND_NANOS = 30_000_000_000L;

  /// With the feature gate on, a lease is checkpointed once it would gain this many seconds from a
  /// leader change. A lease that is renewed at shorter intervals never needs a checkpoint.
  static final long SURPLUS_SECONDS_MIN = 60;

  private static final long NANOS = 1_000_000_000L;

  /// Limits checkpointing to 1000 leases per second while leadership is unstable.
  private static final long NANOS_PER_LEASE = 1_000_000;

  /// While leadership is unstable, the interval between checkpoint rounds is the time since the
  /// election divided by this number. At a leader change, the checkpoints are then out of date by
  /// at most a fifth of the term's duration.
  private static final int ROUNDS_PER_TERM = 4;

  /// Leadership counts as stable again once the current term is this many times as long as recent
  /// terms.
  private static final int STABLE_TERMS = 8;

  private final LeaseStore leaseStore;
  private final LeaseRaftOperations authority;
  private final Clock clock;
  private final boolean enabled;

  /// The leases that may have a checkpoint from this leader or an earlier one. A lease is removed
  /// when the leader proposes to clear its checkpoint. The map is keyed by ID, because an in-flight
  /// checkpoint also applies to a later lease with the same ID.
  private final Map<Long, Lease> checkpointed = new HashMap<>();

  private long termStartNanos;
  private long recentTermNanos = Long.MAX_VALUE;
  private long roundAtNanos = Long.MAX_VALUE;

  Checkpoints(LeaseStore leaseStore, LeaseRaftOperations authority, Clock clock, boolean enabled) {
    this.leaseStore = leaseStore;
    this.authority = authority;
    this.clock = clock;
    this.enabled = enabled;
  }

  /// Returns the remaining TTL that a new leader assigns to a lease.
  long initialTtlSeconds(Lease lease) {
    long remaining = lease.remainingSeconds();
    if (remaining == 0) {
      return lease.ttlSeconds();
    }
    // The checkpoint may belong to an earlier lease with the same ID, so give the lease at least
    // its TTL minus its age. Skip this safeguard if the LeaseCheckpoint feature gate is on. A
    // restarted member does not know the lease's age, so the safeguard would make it ignore the
    // checkpoint.
    long unexpired = enabled ? 0 : lease.ttlSeconds() - lease.ageNanos(clock.nanoTime()) / NANOS;
    return Math.min(Math.max(remaining, unexpired), lease.ttlSeconds());
  }

  /// Starts checkpointing when this member becomes leader.
  ///
  /// @param recentTermNanos how long the recent leaders lasted; `Long.MAX_VALUE` if unknown
  void onLeadershipAcquired(long recentTermNanos) {
    leaseStore.all().stream()
        .filter(lease -> lease.remainingSeconds() > 0)
        .forEach(this::markCheckpointed);
    this.recentTermNanos = recentTermNanos;
    termStartNanos = clock.nanoTime();
    scheduleNextRound(termStartNanos, leaseStore.size());
  }

  void onLeadershipLost() {
    checkpointed.clear();
    roundAtNanos = Long.MAX_VALUE;
  }

  /// When to call [#proposeIfDue] next, or `Long.MAX_VALUE` for never.
  long nextDeadlineNanos() {
    return roundAtNanos;
  }

  private void scheduleNextRound(long now, int leases) {
    long interval = enabled ? ROUND_NANOS : Long.MAX_VALUE;
    if (isLeadershipUnstable(now)) {
      long grown = (now - termStartNanos) / ROUNDS_PER_TERM;
      interval = Math.min(interval, Math.max(Math.max(NANOS, grown), leases * NANOS_PER_LEASE));
    }
    roundAtNanos = interval == Long.MAX_VALUE ? interval : now + interval;
  }

  private boolean isLeadershipUnstable(long now) {
    return recentTermNanos != Long.MAX_VALUE
        && (now - termStartNanos) / STABLE_TERMS < recentTermNanos;
  }

  /// Proposes checkpoints if a round is due. A lost checkpoint is proposed again in the next round.
  ///
  /// @param tracked the leases whose deadlines this leader has set
  void proposeIfDue(long term, Collection<Lease> tracked) {
    long now = clock.nanoTime();
    if (roundAtNanos == Long.MAX_VALUE || now - roundAtNanos < 0) {
      return;
    }
    scheduleNextRound(now, tracked.size());
    if (!isLeadershipUnstable(now)) {
      checkpointed.values().removeIf(lease -> leaseStore.find(lease.id()) != lease);
    }
    List<LeaseCheckpoint> due = new ArrayList<>();
    for (Lease lease : tracked) {
      long left = Math.ceilDiv(lease.deadlineNanos() - now, NANOS);
      if (lease.remainingSeconds() > 0 && checkpointed.get(lease.id()) != lease) {
        due.add(newCheckpoint(lease, 0)); // clear the checkpoint of an earlier lease with this ID
      } else if (left > 0 && needsCheckpoint(lease, left, now)) {
        markCheckpointed(lease);
        due.add(newCheckpoint(lease, left));
      }
    }
    if (!due.isEmpty()) {
      authority.proposeCheckpoints(term, due);
    }
  }

  private boolean needsCheckpoint(Lease lease, long leftSeconds, long now) {
    long written = lease.remainingSeconds() > 0 ? lease.remainingSeconds() : lease.ttlSeconds();
    long surplus = Math.min(written, Expiry.TRACKED_TTL_SECONDS_MAX) - leftSeconds;
    boolean outlivesLeaders =
        isLeadershipUnstable(now) && lease.ttlSeconds() > recentTermNanos / NANOS / 2;
    return outlivesLeaders ? surplus > 0 : enabled && surplus >= SURPLUS_SECONDS_MIN;
  }

  /// Clears all checkpoints proposed so far for these leases. Usually there are none, and the
  /// future is already complete. Call [#onClearFailed] if it fails.
  CompletableFuture<Void> clear(Collection<Lease> renewed) {
    List<LeaseCheckpoint> cleared = new ArrayList<>();
    for (Lease lease : renewed) {
      if (checkpointed.remove(lease.id()) != null || lease.remainingSeconds() > 0) {
        cleared.add(newCheckpoint(lease, 0));
      }
    }
    return cleared.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : authority.applyCheckpoints(cleared);
  }

  /// Records that these leases may still have a checkpoint, applied or in flight, because [#clear]
  /// has failed.
  void onClearFailed(Collection<Lease> uncleared) {
    if (enabled || recentTermNanos != Long.MAX_VALUE) {
      uncleared.forEach(this::markCheckpointed);
    }
  }

  private void markCheckpointed(Lease lease) {
    checkpointed.put(lease.id(), lease);
  }

  private static LeaseCheckpoint newCheckpoint(Lease lease, long remainingSeconds) {
    return LeaseCheckpoint.newBuilder().setID(lease.id()).setRemainingTTL(remainingSeconds).build();
  }
}
