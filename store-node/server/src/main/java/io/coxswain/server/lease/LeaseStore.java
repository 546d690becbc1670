package io.coxswain.server.lease;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.server.memory.MemoryPlan;
import io.coxswain.server.world.StateStore;
import io.coxswain.server.world.StateStore.Family;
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

/// The replicated leases: who was granted what, and which keys they hold. Changed by the applier only, and
/// written into its batches; read by any thread.
///
/// A book says nothing about time: whether a lease has expired is the [Lessor]'s business, on the leader.
public final class LeaseStore {

  /// Hears of changes, on the applier's thread.
  public interface Listener {
    /// Leases were granted, revoked or checkpointed.
    void leasesChanged();
  }

  /// etcd's bound.
  public static final long TTL_SECONDS_MAX = 9_000_000_000L;

  /// A lease, its places in the book and among the deadlines of a leader.
  static final long LEASE_BYTES = 300;

  /// What surrounds a key that a lease holds.
  static final long HELD_KEY_BYTES = 110;

  private final Listener listener;
  private final MemoryPlan memory;
  private final AtomicLong bytes = new AtomicLong();
  private volatile Map<Long, Lease> leases = new ConcurrentHashMap<>();
  private volatile Multiset<String> owners = ConcurrentHashMultiset.create();

  /// Ids that changed since the lessor last looked; each at most once, so never more than there are leases
  /// and fresh revocations.
  private final Set<Long> changed = ConcurrentHashMap.newKeySet();

  private boolean unannounced;

  /// @param memory that the leases take a part of
  public LeaseStore(Listener listener, MemoryPlan memory) {
    this.listener = listener;
    this.memory = memory;
  }

  /// Replaces everything by what the store holds: at start, and after a snapshot was installed.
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
          ByteString held = LeaseRecords.heldOf(key);
          requireNonNull(loaded.get(id), "a key is attached to a lease that is not stored")
              .attach(held);
          loadedBytes += bytesOf(held);
        }
      }
    } catch (IOException broken) {
      throw new UncheckedIOException("the stored leases cannot be read", broken);
    }
    leases = loaded;
    owners = ConcurrentHashMultiset.create(loaded.values().stream().map(Lease::owner).toList());
    bytes.set(loadedBytes);
  }

  /// Whether a key may be attached to it.
  public boolean exists(long id) {
    return leases.containsKey(id);
  }

  /// The number of leases that were granted to the users of a tenant. Any thread.
  public long countOf(Tenant tenant) {
    return tenant.getUsersList().stream().mapToLong(owners::count).sum();
  }

  public int size() {
    return leases.size();
  }

  /// What the leases and the keys that they hold take in memory, roughly. Any thread.
  public long bytes() {
    return bytes.get();
  }

  /// Adds a lease.
  ///
  /// @param id not 0 and not taken
  /// @param owner the user whom it counts against; empty for nobody
  public void grant(StateStore.Batch batch, long id, long ttlSeconds, String owner) {
    Lease lease = new Lease(id, ttlSeconds, 0, owner);
    if (id == 0 || leases.putIfAbsent(id, lease) != null) {
      throw new IllegalArgumentException("lease %d can't be granted".formatted(id));
    }
    bytes.addAndGet(LEASE_BYTES);
    owners.add(lease.owner());
    LeaseRecords.putLease(batch, lease);
    note(id);
  }

  /// The keys a lease holds, in the order in which they are deleted when it goes.
  public List<ByteString> keysOf(long id) {
    Lease lease = leases.get(id);
    return lease == null ? List.of() : List.copyOf(lease.keys());
  }

  /// A live view of the keys of a lease, in bytewise order. It is empty if there is no such lease.
  public NavigableSet<ByteString> sortedKeysOf(long id) {
    Lease lease = leases.get(id);
    return lease == null ? Collections.emptyNavigableSet() : lease.keys();
  }

  /// Removes a lease. Its keys are the caller's to delete.
  public void revoke(StateStore.Batch batch, long id) {
    Lease lease = leases.remove(id);
    if (lease != null) {
      owners.remove(lease.owner());
      LeaseRecords.deleteLease(batch, lease);
      bytes.addAndGet(-LEASE_BYTES - lease.keys().stream().mapToLong(this::bytesOf).sum());
      note(id);
    }
  }

  /// Notes how much of the TTL was left when the leader last looked; nothing happens to unknown leases.
  public void checkpoint(StateStore.Batch batch, long id, long remainingSeconds) {
    Lease lease = leases.get(id);
    if (lease != null) {
      lease.setRemainingSeconds(remainingSeconds);
      LeaseRecords.putLease(batch, lease);
      note(id);
    }
  }

  /// A key's lease changed.
  ///
  /// @param from lease that held it, 0 = none; one that is gone already is no error
  /// @param to lease that holds it now, 0 = none; must exist
  public void move(StateStore.Batch batch, ByteString key, long from, long to) {
    if (from == to) {
      return;
    }
    Lease old = leases.get(from);
    if (old != null && old.detach(key)) {
      bytes.addAndGet(-bytesOf(key));
      LeaseRecords.deleteHeld(batch, from, key);
    }
    if (to != 0) {
      requireNonNull(leases.get(to), "a key is put under a lease that does not exist")
          .attach(ByteString.copyFrom(key.asReadOnlyByteBuffer())); // the original shares its entry
      bytes.addAndGet(bytesOf(key));
      LeaseRecords.putHeld(batch, to, key);
    }
  }

  /// After the batch has been written and published: lets the lessor know.
  public void announce() {
    if (unannounced) {
      unannounced = false;
      listener.leasesChanged();
    }
  }

  /// Ids that were granted, revoked or checkpointed since this was last asked. Look at the leases only
  /// afterwards: what changes in between is named again.
  List<Long> takeChanged() {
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

  private long bytesOf(ByteString held) {
    return memory.onHeap(held.size()) + HELD_KEY_BYTES;
  }

  private void note(long id) {
    changed.add(id);
    unannounced = true;
  }
}
