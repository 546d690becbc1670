package io.coxswain.server.lease;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/// One lease. What is replicated is written by the applier alone; the deadline is the lessor's, and means
/// something on the leader only. Any thread may read.
final class Lease {
  private static final NavigableSet<ByteString> NO_KEYS = Collections.emptyNavigableSet();

  /// The leases of one user share its name.
  private static final Interner<String> OWNERS = Interners.newWeakInterner();

  private final long id;
  private final long ttlSeconds;
  private final String owner;

  /// In bytewise order: the order in which a revocation deletes them on every member. There may be very many leases without keys.
  private volatile NavigableSet<ByteString> keys = NO_KEYS;

  /// Left at the last checkpoint; 0 = there was none since the last renewal.
  private volatile long remainingSeconds;

  /// Monotonic. Invariant: never earlier than any client was promised.
  private volatile long deadlineNanos;

  /// When this member's lessor first saw the lease; the lessor's alone.
  private long seenNanos;

  private boolean seen;

  Lease(long id, long ttlSeconds, long remainingSeconds, String owner) {
    this.owner = OWNERS.intern(owner);
    this.id = id;
    this.ttlSeconds = ttlSeconds;
    this.remainingSeconds = remainingSeconds;
  }

  long id() {
    return id;
  }

  /// The user who was granted it; empty if that is unknown.
  String owner() {
    return owner;
  }

  long ttlSeconds() {
    return ttlSeconds;
  }

  NavigableSet<ByteString> keys() {
    return Collections.unmodifiableNavigableSet(keys);
  }

  /// @return whether it did not hold it before
  boolean attach(ByteString key) {
    if (keys.isEmpty()) {
      keys = new ConcurrentSkipListSet<>(ByteString.unsignedLexicographicalComparator());
    }
    return keys.add(key);
  }

  /// @return whether it held it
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

  /// Notes the first time that the lessor looks at this lease.
  void see(long nowNanos) {
    if (!seen) {
      seen = true;
      seenNanos = nowNanos;
    }
  }

  /// A lower bound of the time since the grant.
  long ageNanos(long nowNanos) {
    see(nowNanos);
    return nowNanos - seenNanos;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  void setDeadlineNanos(long nanos) {
    deadlineNanos = nanos;
  }
}
