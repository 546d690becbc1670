package io.coxswain.server.statemachine.lease;

import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.base.world.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Writes lease checkpoints (remaining TTLs) to the Raft log. Without them, a new leader resets
/// every lease to its full TTL. With frequent leader changes, an abandoned lease would then never
/// expire. The leader writes checkpoints while leader changes are frequent, and all the time if
/// etcd's feature gate `LeaseCheckpoint` is on. Confined to the lessor's lane.
///
/// Invariant: a renewal is acknowledged only after every earlier checkpoint of its lease has been
/// cleared in the Raft log. A lease that has a checkpoint has therefore not been renewed since, and
/// a new leader may subtract the time that has passed. It does so for short terms ([RecentTerms]),
/// whose leaders only write a first checkpoint and cannot count it down.
final class Checkpoints {

  /// The interval between checkpoint rounds when the feature gate is on.
  static final long ROUND_NANOS = 30_000_000_000L;

  /// With the feature gate on, a lease is checkpointed once it would gain this many seconds from a
  /// leader change. A lease that is renewed at shorter intervals never needs a checkpoint.
  static final long SURPLUS_SECONDS_MIN = 60;

  /// After short terms, a checkpoint is replaced only if that lowers it by more than this. Each
  /// replacement gives the lease more time, because it is rounded up and includes the extension.
  private static final long SHORT_TERMS_SURPLUS_SECONDS = 5;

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
  private RecentTerms terms = new RecentTerms(Long.MAX_VALUE, 0, 0);
  private long lastRoundNanos;
  private long roundAtNanos = Long.MAX_VALUE;

  Checkpoints(LeaseStore leaseStore, LeaseRaftOperations authority, Clock clock, boolean enabled) {
    this.leaseStore = leaseStore;
    this.authority = authority;
    this.clock = clock;
    this.enabled = enabled;
    this.lastRoundNanos = clock.nanoTime();
  }

  /// Returns the remaining TTL that a new leader assigns to a lease. It is negative if the lease
  /// expired during earlier terms. Call [#onLeadershipAcquired] first.
  long initialTtlNanos(Lease lease) {
    long ttl = Expiry.cappedTtlNanos(lease.ttlSeconds());
    long checkpoint = Expiry.cappedTtlNanos(lease.remainingSeconds());
    if (checkpoint == 0) {
      return ttl;
    }
    long now = clock.nanoTime();
    long remaining =
        Math.min(checkpoint, ttl) - terms.shortNanosAfter(lease.checkpointedNanos(now));
    // The checkpoint may belong to an earlier lease with the same ID, so give the lease at least
    // its TTL minus its age. Skip this safeguard if the LeaseCheckpoint feature gate is on. A
    // restarted member does not know the lease's age, so the safeguard would make it ignore the
    // checkpoint.
    return enabled ? remaining : Math.max(remaining, ttl - lease.ageNanos(now));
  }

  /// Starts checkpointing when this leader has applied all entries of earlier terms.
  void onLeadershipAcquired(RecentTerms recent) {
    leaseStore.all().stream()
        .filter(lease -> lease.remainingSeconds() > 0)
        .forEach(this::markCheckpointed);
    terms = recent;
    termStartNanos = clock.nanoTime();
    if (terms.areShort()) {
      // This term may be short too, so do not wait longer than the rate limit requires.
      roundAtNanos = lastRoundNanos + leaseStore.size() * NANOS_PER_LEASE;
    } else {
      scheduleNextRound(termStartNanos, leaseStore.size());
    }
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
    return terms.longestNanos() != Long.MAX_VALUE
        && (now - termStartNanos) / STABLE_TERMS < terms.longestNanos();
  }

  /// Proposes checkpoints if a round is due. A lost checkpoint is proposed again in the next round.
  ///
  /// @param tracked the leases whose deadlines this leader has set
  void proposeIfDue(long term, Collection<Lease> tracked) {
    long now = clock.nanoTime();
    if (roundAtNanos == Long.MAX_VALUE || now - roundAtNanos < 0) {
      return;
    }
    lastRoundNanos = now;
    scheduleNextRound(now, tracked.size());
    if (!isLeadershipUnstable(now)) {
      checkpointed.values().removeIf(lease -> leaseStore.find(lease.id()) != lease);
    }
    List<LeaseCheckpoint> due = new ArrayList<>();
    for (Lease lease : tracked) {
      long left = Math.ceilDiv(lease.deadlineNanos() - now, NANOS);
      if (lease.remainingSeconds() > 0 && checkpointed.get(lease.id()) != lease) {
        due.add(newCheckpoint(lease.id(), 0)); // it belongs to an earlier lease with this ID
      } else if (left > 0 && needsCheckpoint(lease, left, now)) {
        markCheckpointed(lease);
        due.add(newCheckpoint(lease.id(), Math.min(left, lease.ttlSeconds())));
      }
    }
    if (!due.isEmpty()) {
      authority.proposeCheckpoints(term, due);
    }
  }

  private boolean needsCheckpoint(Lease lease, long leftSeconds, long now) {
    long written = lease.remainingSeconds() > 0 ? lease.remainingSeconds() : lease.ttlSeconds();
    long surplus = Math.min(written, Expiry.TRACKED_TTL_SECONDS_MAX) - leftSeconds;
    if (!isLeadershipUnstable(now) || lease.ttlSeconds() <= terms.longestNanos() / NANOS / 2) {
      return enabled && surplus >= SURPLUS_SECONDS_MIN;
    }
    return terms.areShort()
        ? lease.remainingSeconds() == 0 || surplus > SHORT_TERMS_SURPLUS_SECONDS
        : surplus > 0;
  }

  /// Returns the checkpoints that clear all those proposed so far for these leases. Usually there
  /// are none. Call [#onClearFailed] if they may not have been committed.
  ///
  /// @param earlierTermsApplied if false, an earlier leader may have checkpointed any lease
  List<LeaseCheckpoint> clear(Collection<Long> renewedIds, boolean earlierTermsApplied) {
    List<LeaseCheckpoint> cleared = new ArrayList<>();
    for (long id : renewedIds) {
      Lease lease = leaseStore.find(id);
      boolean mayHaveCheckpoint =
          lease == null
              ? checkpointed.containsKey(id)
              : checkpointed.remove(id) != null || lease.remainingSeconds() > 0;
      if (mayHaveCheckpoint || !earlierTermsApplied) {
        cleared.add(newCheckpoint(id, 0));
      }
    }
    return cleared;
  }

  /// Records that these leases may still have a checkpoint, applied or in flight.
  void onClearFailed(Collection<Long> renewedIds) {
    if (enabled || terms.longestNanos() != Long.MAX_VALUE) {
      renewedIds.stream()
          .flatMap(id -> Stream.ofNullable(leaseStore.find(id)))
          .forEach(this::markCheckpointed);
    }
  }

  private void markCheckpointed(Lease lease) {
    checkpointed.put(lease.id(), lease);
  }

  private static LeaseCheckpoint newCheckpoint(long id, long remainingSeconds) {
    return LeaseCheckpoint.newBuilder().setID(id).setRemainingTTL(remainingSeconds).build();
  }
}
