package io.coxswain.server.statemachine.lease;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/// One lease. Only the applier writes its replicated fields. Only the lessor writes its deadline,
/// which is valid only on the leader. Any thread may read both.
final class Lease {
  private static final NavigableSet<ByteString> NO_KEYS = Collections.emptyNavigableSet();

  /// Interns owner names, so that the leases of one user share one string.
  private static final Interner<String> OWNERS = Interners.newWeakInterner();

  private final long id;
  private final long ttlSeconds;
  private final String owner;

  /// The attached keys, sorted bytewise so that every member deletes them in the same order on
  /// revocation. Leases without keys can be very numerous, so they share one empty set.
  private volatile NavigableSet<ByteString> keys = NO_KEYS;

  /// The remaining TTL at the last checkpoint; 0 if there was none since the last renewal.
  private volatile long remainingSeconds;

  /// The expiry time on the monotonic clock. It is never earlier than promised to any client.
  private volatile long deadlineNanos;

  private boolean hasDeadline;

  /// The time at which the local lessor first saw the lease. Confined to the lessor's lane.
  private long seenNanos;

  private boolean seen;

  /// The time at which the local lessor last saw a grant or checkpoint. Confined to its lane.
  private long changedNanos;

  Lease(long id, long ttlSeconds, long remainingSeconds, String owner) {
    this.owner = OWNERS.intern(owner);
    this.id = id;
    this.ttlSeconds = ttlSeconds;
    this.remainingSeconds = remainingSeconds;
  }

  long id() {
    return id;
  }

  /// Returns the user that the lease was granted to; empty if unknown.
  String owner() {
    return owner;
  }

  long ttlSeconds() {
    return ttlSeconds;
  }

  NavigableSet<ByteString> keys() {
    return Collections.unmodifiableNavigableSet(keys);
  }

  /// @return whether the key was newly attached
  boolean attach(ByteString key) {
    if (keys.isEmpty()) {
      keys = new ConcurrentSkipListSet<>(ByteString.unsignedLexicographicalComparator());
    }
    return keys.add(key);
  }

  /// @return whether the key was attached
  boolean detach(ByteString key) {
    boolean held = !keys.isEmpty() && keys.remove(key);
    if (held && keys.isEmpty()) {
      keys = NO_KEYS;
    }
    return held;
  }

  long remainingSeconds() {
    return remainingSeconds;
  }

  void setRemainingSeconds(long seconds) {
    remainingSeconds = seconds;
  }

  /// Records that the lessor has seen a grant or a checkpoint of this lease.
  void recordChange(long nowNanos) {
    changedNanos = nowNanos;
    recordFirstSeen(nowNanos);
  }

  private void recordFirstSeen(long nowNanos) {
    if (!seen) {
      seen = true;
      seenNanos = nowNanos;
      changedNanos = nowNanos;
    }
  }

  /// An upper bound of the time at which the current checkpoint was proposed.
  long checkpointedNanos(long nowNanos) {
    recordFirstSeen(nowNanos);
    return changedNanos;
  }

  /// A lower bound of the time since the grant.
  long ageNanos(long nowNanos) {
    recordFirstSeen(nowNanos);
    return nowNanos - seenNanos;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  /// Moves the deadline to the given time, unless it is already later.
  void extendDeadline(long nanos) {
    if (!hasDeadline || nanos - deadlineNanos > 0) {
      hasDeadline = true;
      deadlineNanos = nanos;
    }
  }
}
