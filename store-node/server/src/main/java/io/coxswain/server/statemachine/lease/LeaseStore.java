package io.coxswain.server.statemachine.lease;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.limits.memory.MemoryPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The replicated leases, with their owners, TTLs and attached keys. Only the applier changes them,
/// writing each change to its batch. Any thread may read them.
///
/// This class does not track time. The leader's [Lessor] decides when a lease has expired.
public final class LeaseStore {

  /// Receives change notifications on the applier's thread.
  public interface Listener {
    /// Leases were granted, revoked or checkpointed.
    void leasesChanged();
  }

  /// etcd's maximum lease TTL.
  public static final long TTL_SECONDS_MAX = 9_000_000_000L;

  /// The estimated memory of a lease, including its entries here and in the leader's expiry queue.
  static final long LEASE_BYTES = 300;

  /// The memory overhead of an attached key.
  static final long ATTACHED_KEY_BYTES = 110;

  private final Listener listener;
  private final MemoryPlan memory;
  private final AtomicLong bytes = new AtomicLong();
  private volatile Map<Long, Lease> leases = new ConcurrentHashMap<>();
  private volatile Multiset<String> owners = ConcurrentHashMultiset.create();

  /// The IDs of the leases that changed since the last [#drainChangedIds()]. As a set, it is bounded by
  /// the number of existing and recently revoked leases.
  private final Set<Long> changed = ConcurrentHashMap.newKeySet();

  private boolean notificationPending;

  /// @param memory computes the heap size of a key
  public LeaseStore(Listener listener, MemoryPlan memory) {
    this.listener = listener;
    this.memory = memory;
  }

  /// Replaces all leases with the stored ones. Called at startup and after a snapshot install.
  public void load(StateStore.View view) {
    Map<Long, Lease> loaded = new ConcurrentHashMap<>();
    long loadedBytes = 0;
    try (StateStore.Cursor cursor = view.scan(Family.LEASE, new byte[0], Optional.empty())) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        long id = LeaseRecords.leaseIdOf(key);
        if (LeaseRecords.isLease(key)) {
          loaded.put(id, LeaseRecords.leaseOf(key, cursor.value()));
          loadedBytes += LEASE_BYTES;
        } else {
          ByteString attachedKey = LeaseRecords.attachedKeyOf(key);
          requireNonNull(loaded.get(id), "a key is attached to a lease that is not stored")
              .attach(attachedKey);
          loadedBytes += bytesOf(attachedKey);
        }
      }
    } catch (IOException broken) {
      throw new UncheckedIOException("the stored leases cannot be read", broken);
    }
    leases = loaded;
    owners = ConcurrentHashMultiset.create(loaded.values().stream().map(Lease::owner).toList());
    bytes.set(loadedBytes);
  }

  public boolean exists(long id) {
    return leases.containsKey(id);
  }

  /// Returns the number of existing leases that a tenant's users own. Thread-safe.
  public long countOf(Tenant tenant) {
    return tenant.getUsersList().stream().mapToLong(owners::count).sum();
  }

  public int size() {
    return leases.size();
  }

  /// Returns the approximate memory of the leases and their attached keys. Thread-safe.
  public long memoryBytes() {
    return bytes.get();
  }

  /// Adds a lease.
  ///
  /// @param id must be non-zero and unused
  /// @param owner the user whose tenant limit the lease counts toward; empty for none
  public void grant(StateStore.Batch batch, long id, long ttlSeconds, String owner) {
    Lease lease = new Lease(id, ttlSeconds, 0, owner);
    if (id == 0 || leases.putIfAbsent(id, lease) != null) {
      throw new IllegalArgumentException("lease %d can't be granted".formatted(id));
    }
    bytes.addAndGet(LEASE_BYTES);
    owners.add(lease.owner());
    LeaseRecords.putLease(batch, lease);
    markChanged(id);
  }

  /// Returns a copy of a lease's keys, in the order in which a revocation deletes them.
  public List<ByteString> keysOf(long id) {
    Lease lease = leases.get(id);
    return lease == null ? List.of() : List.copyOf(lease.keys());
  }

  /// A live view of the keys of a lease, in bytewise order. It is empty if there is no such lease.
  public NavigableSet<ByteString> sortedKeysOf(long id) {
    Lease lease = leases.get(id);
    return lease == null ? Collections.emptyNavigableSet() : lease.keys();
  }

  /// Removes a lease. The caller must delete its keys.
  public void revoke(StateStore.Batch batch, long id) {
    Lease lease = leases.remove(id);
    if (lease != null) {
      owners.remove(lease.owner());
      LeaseRecords.deleteLease(batch, lease);
      bytes.addAndGet(-LEASE_BYTES - lease.keys().stream().mapToLong(this::bytesOf).sum());
      markChanged(id);
    }
  }

  /// Stores the remaining TTL that the leader reported. An unknown lease is ignored.
  public void checkpoint(StateStore.Batch batch, long id, long remainingSeconds) {
    Lease lease = leases.get(id);
    if (lease != null) {
      lease.setRemainingSeconds(remainingSeconds);
      LeaseRecords.putLease(batch, lease);
      markChanged(id);
    }
  }

  /// Moves a key from one lease to another.
  ///
  /// @param from the previous lease, which may have been revoked; 0 for none
  /// @param to the new lease, which must exist; 0 for none
  public void moveKey(StateStore.Batch batch, ByteString key, long from, long to) {
    if (from == to) {
      return;
    }
    Lease old = leases.get(from);
    if (old != null && old.detach(key)) {
      bytes.addAndGet(-bytesOf(key));
      LeaseRecords.deleteAttachment(batch, from, key);
    }
    if (to != 0) {
      // Copy the key, so that the lease does not keep the whole log entry in memory.
      requireNonNull(leases.get(to), "a key is put under a lease that does not exist")
          .attach(ByteString.copyFrom(key.asReadOnlyByteBuffer()));
      bytes.addAndGet(bytesOf(key));
      LeaseRecords.putAttachment(batch, to, key);
    }
  }

  /// Notifies the listener if leases have changed. Call it after the batch is published.
  public void notifyListener() {
    if (notificationPending) {
      notificationPending = false;
      listener.leasesChanged();
    }
  }

  /// Returns and clears the IDs of the leases that were granted, revoked or checkpointed. Read the
  /// leases only after this call, so that a concurrent change is either seen or reported next time.
  List<Long> drainChangedIds() {
    List<Long> taken = List.copyOf(changed);
    taken.forEach(changed::remove);
    return taken;
  }

  @Nullable Lease find(long id) {
    return leases.get(id);
  }

  Collection<Lease> all() {
    return leases.values();
  }

  private long bytesOf(ByteString attachedKey) {
    return memory.heapFootprint(attachedKey.size()) + ATTACHED_KEY_BYTES;
  }

  private void markChanged(long id) {
    changed.add(id);
    notificationPending = true;
  }
}
