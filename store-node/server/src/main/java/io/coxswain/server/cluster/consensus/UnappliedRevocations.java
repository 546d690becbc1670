package io.coxswain.server.cluster.consensus;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.WireFormat;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// Tracks the lease revocations that are in this member's Raft log and not applied yet. A leader
/// whose disk or applier has stalled can then tell which of its applied leases certainly still
/// exist. Thread-safe.
///
/// Some entries count as a revocation of every lease: those that were recovered at startup, and
/// those of an import or a standby, which wrap other requests or change the cluster's role.
public final class UnappliedRevocations {
  /// Bounds the memory. Beyond it, the oldest revocation counts as a revocation of every lease.
  static final int TRACKED_MAX = 16_384;

  private record Revocation(long index, long leaseId) {}

  private final LongSupplier applied;
  private final ArrayDeque<Revocation> revocations = new ArrayDeque<>();
  private final Map<Long, Long> lastIndexByLease = new HashMap<>();

  /// The last entry that may revoke any lease.
  private long anyLeaseIndex;

  /// @param recoveredIndex the last index of the Raft log at startup
  /// @param applied supplies the applied index that is visible to readers; must be thread-safe
  public UnappliedRevocations(long recoveredIndex, LongSupplier applied) {
    this.anyLeaseIndex = recoveredIndex;
    this.applied = applied;
  }

  /// Records entries as they enter the Raft log, before they can commit.
  ///
  /// @param entries consecutive entries, which replace those at and after their first index
  public synchronized void onAppended(List<Entry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    truncateFrom(entries.getFirst().index());
    long appliedIndex = applied.getAsLong();
    while (!revocations.isEmpty() && revocations.element().index() <= appliedIndex) {
      removeOldest();
    }
    for (Entry entry : entries) {
      if (entry.payload() instanceof Payload.Command(Bytes command)) {
        inspect(entry.index(), command);
      }
    }
  }

  /// Whether an unapplied entry may revoke the lease. If not, the applied state that the caller
  /// reads afterwards reflects all its revocations that were committed before this call.
  public synchronized boolean mayRevoke(long leaseId) {
    return Math.max(anyLeaseIndex, lastIndexByLease.getOrDefault(leaseId, 0L))
        > applied.getAsLong();
  }

  private void truncateFrom(long index) {
    anyLeaseIndex = Math.min(anyLeaseIndex, index - 1);
    if (!revocations.isEmpty() && revocations.getLast().index() >= index) {
      revocations.removeIf(revocation -> revocation.index() >= index);
      lastIndexByLease.clear();
      revocations.forEach(kept -> lastIndexByLease.put(kept.leaseId(), kept.index()));
    }
  }

  /// Reads only the top-level tags of the `InternalRaftRequest`, whatever the entry's size.
  private void inspect(long index, Bytes command) {
    CodedInputStream fields = CodedInputStream.newInstance(command.unwrap());
    try {
      for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
        switch (WireFormat.getTagFieldNumber(tag)) {
          case InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER -> {
            LeaseRevokeRequest request =
                fields.readMessage(
                    LeaseRevokeRequest.parser(), ExtensionRegistryLite.getEmptyRegistry());
            add(new Revocation(index, request.getID()));
          }
          case InternalRaftRequest.COXSWAIN_IMPORT_FIELD_NUMBER,
              InternalRaftRequest.COXSWAIN_STANDBY_FIELD_NUMBER -> {
            anyLeaseIndex = index;
            return;
          }
          default -> fields.skipField(tag);
        }
      }
    } catch (IOException malformed) {
      anyLeaseIndex = index; // The applier reports the entry.
    }
  }

  private void add(Revocation revocation) {
    if (revocations.size() == TRACKED_MAX) {
      anyLeaseIndex = Math.max(anyLeaseIndex, revocations.element().index());
      removeOldest();
    }
    revocations.add(revocation);
    lastIndexByLease.put(revocation.leaseId(), revocation.index());
  }

  private void removeOldest() {
    Revocation oldest = revocations.remove();
    lastIndexByLease.remove(oldest.leaseId(), oldest.index());
  }
}
