package io.coxswain.server.lease;

import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.world.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Has the leader write to the log how much is left of long leases, so that a lease of an hour ends even if the leader changes every half hour
/// (etcd's gate `LeaseCheckpoint`). Confined to the lessor's lane.
///
/// Invariant: a renewal is answered only when every earlier checkpoint of its lease is cleared in the log. That also holds where the gate is off,
/// because the next leader's may be on.
final class Checkpoints {
  /// How often all leases are looked through.
  static final long ROUND_NANOS = 30_000_000_000L;

  /// A lease is written down when the next leader would give it so much more than it has. Leases that are renewed more often cause no entries.
  static final long SURPLUS_SECONDS_MIN = 60;

  private static final long NANOS = 1_000_000_000L;

  private final LeaseStore book;
  private final LeaseAuthority authority;
  private final Clock clock;
  private final boolean enabled;

  /// Leases whose checkpoint was proposed, or was there when this member began to lead, and is not being cleared.
  private final Set<Lease> marked = new HashSet<>();

  private long roundAtNanos = Long.MAX_VALUE;

  Checkpoints(LeaseStore book, LeaseAuthority authority, Clock clock, boolean enabled) {
    this.book = book;
    this.authority = authority;
    this.clock = clock;
    this.enabled = enabled;
  }

  /// The seconds that a new leader gives to a lease.
  long startSeconds(Lease lease) {
    long remaining = lease.remainingSeconds();
    return enabled && remaining > 0 ? Math.min(remaining, lease.ttlSeconds()) : lease.ttlSeconds();
  }

  void begin() {
    book.all().stream().filter(lease -> lease.remainingSeconds() > 0).forEach(marked::add);
    roundAtNanos = enabled ? clock.nanoTime() + ROUND_NANOS : Long.MAX_VALUE;
  }

  void end() {
    marked.clear();
    roundAtNanos = Long.MAX_VALUE;
  }

  /// When to call [#proposeDue] next; `Long.MAX_VALUE` = never.
  long nextNanos() {
    return roundAtNanos;
  }

  /// Proposes checkpoints if a round is due. One that gets lost is proposed again in the next round.
  ///
  /// @param timed the leases whose deadlines this leader has set
  void proposeDue(long term, Collection<Lease> timed) {
    long now = clock.nanoTime();
    if (roundAtNanos == Long.MAX_VALUE || now - roundAtNanos < 0) {
      return;
    }
    roundAtNanos = now + ROUND_NANOS;
    marked.removeIf(lease -> book.find(lease.id()) != lease);
    List<LeaseCheckpoint> due = new ArrayList<>();
    for (Lease lease : timed) {
      long left = Math.ceilDiv(lease.deadlineNanos() - now, NANOS);
      if (lease.remainingSeconds() > 0 && !marked.contains(lease)) {
        due.add(checkpoint(lease, 0)); // it was meant for an earlier lease of this id
      } else if (left > 0 && surplusSeconds(lease, left) >= SURPLUS_SECONDS_MIN) {
        marked.add(lease);
        due.add(checkpoint(lease, left));
      }
    }
    if (!due.isEmpty()) {
      authority.proposeCheckpoints(term, due);
    }
  }

  /// Completes when none of these leases has a checkpoint that was proposed before; at once, as a rule. Call [#keep] if it fails.
  CompletableFuture<Void> clear(Collection<Lease> renewed) {
    List<LeaseCheckpoint> cleared = new ArrayList<>();
    for (Lease lease : renewed) {
      if (marked.remove(lease) || lease.remainingSeconds() > 0) {
        cleared.add(checkpoint(lease, 0));
      }
    }
    return cleared.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : authority.applyCheckpoints(cleared);
  }

  /// These leases may still have a checkpoint on its way.
  void keep(Collection<Lease> uncleared) {
    if (enabled) {
      marked.addAll(uncleared);
    }
  }

  private long surplusSeconds(Lease lease, long leftSeconds) {
    return Math.min(startSeconds(lease), Expiry.TTL_SECONDS_KEPT_MAX) - leftSeconds;
  }

  private static LeaseCheckpoint checkpoint(Lease lease, long remainingSeconds) {
    return LeaseCheckpoint.newBuilder().setID(lease.id()).setRemainingTTL(remainingSeconds).build();
  }
}
