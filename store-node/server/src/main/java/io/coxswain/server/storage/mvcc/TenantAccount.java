package io.coxswain.server.storage.mvcc;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.raftpb.StoredTenant;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.tenant.Tenants;
import io.coxswain.server.storage.mvcc.index.IndexBytes;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The usage counters of one tenant. Confined to the applier, except for [#publishedUsage()].
///
/// A record is superseded by the revision that replaces or deletes its key, and a tombstone by its
/// own revision. The size of a tenant's history is the running total of its superseded bytes, minus
/// that total at the compacted revision.
final class TenantAccount {
  /// The value of `lastCountedRevision` once the existing history has been counted. From then on, every
  /// change updates the total directly.
  private static final long UP_TO_DATE = Long.MAX_VALUE;

  /// The running totals of superseded bytes, by revision, that are not in the state store yet.
  private final NavigableMap<Long, Long> unwritten = new TreeMap<>();

  private Tenant tenant;
  private long countedTo;
  private long keys;
  private long keyMemory;
  private long liveBytes;
  private long total;
  private long compactedTotal;

  /// The next batch deletes the stored totals up to this revision; 0 if none are obsolete.
  private long obsoleteUpTo;

  private volatile TenantSpace.Usage published = TenantSpace.Usage.NONE;

  /// An account with all counters at zero.
  TenantAccount(StoredTenant stored) {
    tenant = stored.getTenant();
    countedTo = stored.hasCountedTo() ? stored.getCountedTo() : UP_TO_DATE;
  }

  static TenantAccount load(
      StoredTenant stored, StateStore.View view, KeyTree tree, long compacted) {
    TenantAccount account = new TenantAccount(stored);
    account.countKeys(tree);
    account.total = TenantRecords.supersededTotalAt(view, account.name(), Long.MAX_VALUE);
    account.compactedTotal =
        TenantRecords.supersededTotalAt(view, account.name(), Math.max(0, compacted));
    return account;
  }

  /// Creates the account of a new tenant and counts its live keys. Its history is counted later.
  static TenantAccount create(Tenant tenant, KeyTree tree) {
    StoredTenant.Builder stored = StoredTenant.newBuilder().setTenant(tenant);
    if (tenant.getPrefixesCount() > 0) {
      stored.setCountedTo(0);
    }
    TenantAccount account = new TenantAccount(stored.build());
    account.countKeys(tree);
    // If a tenant with the same name was just deleted, its running totals stay in the store until
    // the current batch is written. This zero total hides them from the new tenant.
    account.unwritten.put(0L, 0L);
    return account;
  }

  private void countKeys(KeyTree tree) {
    for (KeyRange range : Tenants.rangesOf(tenant)) {
      for (KeyTree.Walk walk = tree.walk(range); walk.next(); ) {
        adjustLiveUsage(1, walk.key().length, walk.meta());
      }
    }
  }

  Tenant tenant() {
    return tenant;
  }

  String name() {
    return tenant.getName();
  }

  /// Replaces the tenant's definition.
  ///
  /// @param changed must have the same name and cover the same keys
  void updateDefinition(Tenant changed) {
    tenant = changed;
  }

  StoredTenant toStoredTenant() {
    StoredTenant.Builder stored = StoredTenant.newBuilder().setTenant(tenant);
    return (isCountingHistory() ? stored.setCountedTo(countedTo) : stored).build();
  }

  boolean isCountingHistory() {
    return countedTo != UP_TO_DATE;
  }

  /// Returns the last revision whose superseded bytes have been counted; [#UP_TO_DATE] if all have.
  long lastCountedRevision() {
    return countedTo;
  }

  void advanceCountedRevision(long reached, long currentRevision) {
    countedTo = reached == currentRevision ? UP_TO_DATE : Math.max(countedTo, reached);
  }

  /// Counts a put or a deletion.
  ///
  /// @param before null if the key did not exist
  void recordChange(int keyLength, @Nullable KeyMeta before, KeyMeta after, long supersededBytes) {
    if (before != null) {
      adjustLiveUsage(-1, keyLength, before);
    }
    if (!after.isTombstone()) {
      adjustLiveUsage(1, keyLength, after);
    }
    if (supersededBytes > 0 && !isCountingHistory()) {
      addSuperseded(after.modRevision().main(), supersededBytes);
    }
  }

  private void adjustLiveUsage(long sign, int keyLength, KeyMeta meta) {
    keys += sign;
    keyMemory += sign * (IndexBytes.OVERHEAD + keyLength);
    liveBytes += sign * (HistoryKey.LENGTH + meta.storedBytes());
  }

  /// Adds superseded bytes to the running total.
  ///
  /// @param revision must not be lower than in any earlier call
  void addSuperseded(long revision, long bytes) {
    total += bytes;
    unwritten.put(revision, total);
  }

  void compact(StateStore.View view, long revision) {
    Map.Entry<Long, Long> recent = unwritten.floorEntry(revision);
    long totalThen =
        recent != null
            ? recent.getValue()
            : TenantRecords.supersededTotalAt(view, name(), revision);
    if (totalThen != compactedTotal) {
      compactedTotal = totalThen;
      obsoleteUpTo = revision;
    }
  }

  /// Adds the new totals to a batch, which must be written before the next compaction.
  void writeTotals(StateStore.Batch batch) {
    if (obsoleteUpTo > 0) {
      TenantRecords.deleteTotalsUpTo(batch, name(), obsoleteUpTo);
      unwritten.headMap(obsoleteUpTo).clear();
      unwritten.put(obsoleteUpTo, compactedTotal);
      obsoleteUpTo = 0;
    }
    unwritten.forEach(
        (revision, bytes) -> TenantRecords.putSupersededTotal(batch, name(), revision, bytes));
    unwritten.clear();
  }

  TenantSpace.Usage usage() {
    return new TenantSpace.Usage(
        keys, keyMemory, liveBytes, total - compactedTotal, isCountingHistory());
  }

  void publish() {
    published = usage();
  }

  TenantSpace.Usage publishedUsage() {
    return published;
  }
}
