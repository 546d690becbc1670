package io.coxswain.server.storage.mvcc;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.raftpb.StoredTenant;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.limits.tenant.Tenants;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.KeyTreeBuilder;
import io.coxswain.server.storage.mvcc.index.KeyTreeEditor;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The replicated tenants, and the bytes and keys that each of them uses (decision 056). Confined
/// to the applier.
///
/// Usage is a function of the stored tenants, the history and the compacted revision. It does not
/// depend on how entries were grouped, or on how many compacted records have been deleted.
public final class TenantAccounts {
  private final StateStore store;
  private final KeyTreeEditor keys;
  private final Supplier<Counters> counters;

  /// The accounts that changed since the last publish.
  private final Set<TenantAccount> changed = new LinkedHashSet<>();

  /// The accounts by tenant name. The map is copy-on-write, because readers retain it.
  private Map<String, TenantAccount> accounts = Map.of();

  private Tenants tenants = Tenants.NONE;

  TenantAccounts(StateStore store, KeyTreeEditor keys, Supplier<Counters> counters) {
    this.store = store;
    this.keys = keys;
    this.counters = counters;
  }

  /// Reads the stored tenants, and counts their keys in the key index.
  void load() throws IOException {
    try (StateStore.View view = store.view()) {
      long compacted = counters.get().compacted();
      setAccounts(
          TenantRecords.load(view).stream()
              .map(stored -> TenantAccount.load(stored, view, keys.current(), compacted)));
    }
    changed.addAll(accounts.values());
  }

  /// Writes a snapshot's tenants into a store that already holds the snapshot's history. Recomputes
  /// the size of each tenant's history, up to the last revision that the source had measured.
  public static void restore(StateStore store, List<StoredTenant> tenants) throws IOException {
    if (tenants.isEmpty()) {
      return;
    }
    Counters counters = Counters.decode(store.get(Family.META, Counters.key()));
    TenantAccounts restored =
        new TenantAccounts(store, new KeyTreeEditor(new KeyTreeBuilder().build()), () -> counters);
    restored.setAccounts(tenants.stream().map(TenantAccount::new));
    for (long reached = 0; reached < counters.revision(); ) {
      try (StateStore.Batch batch = store.newBatch()) {
        if (reached == 0) {
          tenants.forEach(stored -> TenantRecords.put(batch, stored));
        }
        reached =
            restored.countSupersededBytes(
                reached, (account, revision) -> revision <= account.lastCountedRevision());
        restored.writeTotals(batch);
        store.write(batch);
      }
    }
  }

  public Tenants tenants() {
    return tenants;
  }

  /// Returns the tenants' space usage, including unpublished changes. The result is valid until the
  /// next change.
  public TenantSpace spaceUsage() {
    return new TenantSpace(tenants, tenant -> accountOf(tenant).usage(), keys.current());
  }

  /// Adds or replaces a tenant. If the tenant is new or its key ranges have changed, this counts
  /// its live keys and runs one [#countHistory] step.
  ///
  /// @param batch must not contain key changes
  public void put(StateStore.Batch batch, Tenant tenant) {
    TenantAccount account = accounts.get(tenant.getName());
    if (account != null && Tenants.rangesOf(account.tenant()).equals(Tenants.rangesOf(tenant))) {
      account.updateDefinition(tenant);
      TenantRecords.put(batch, account.toStoredTenant());
      setAccounts(accounts.values().stream());
      return;
    }
    delete(batch, tenant.getName());
    TenantAccount created = TenantAccount.create(tenant, keys.current());
    TenantRecords.put(batch, created.toStoredTenant());
    setAccounts(Stream.concat(accounts.values().stream(), Stream.of(created)));
    changed.add(created);
    countHistory(batch);
  }

  /// @return whether the tenant existed
  public boolean delete(StateStore.Batch batch, String name) {
    TenantAccount deleted = accounts.get(name);
    if (deleted == null) {
      return false;
    }
    changed.remove(deleted);
    TenantRecords.delete(batch, name);
    setAccounts(accounts.values().stream().filter(account -> !account.name().equals(name)));
    return true;
  }

  /// Runs one bounded step of measuring the tenants' existing MVCC history. Tenants whose history
  /// is already counted up to the current revision are skipped.
  ///
  /// @param batch must not contain key changes
  public void countHistory(StateStore.Batch batch) {
    List<TenantAccount> counting =
        accounts.values().stream().filter(TenantAccount::isCountingHistory).toList();
    if (counting.isEmpty()) {
      return;
    }
    long after =
        counting.stream().mapToLong(TenantAccount::lastCountedRevision).min().orElseThrow();
    long reached =
        countSupersededBytes(
            after, (account, revision) -> revision > account.lastCountedRevision());
    for (TenantAccount account : counting) {
      account.advanceCountedRevision(reached, counters.get().revision());
      TenantRecords.put(batch, account.toStoredTenant());
      changed.add(account);
    }
  }

  /// @param isUncounted whether a revision still has to be added to an account's total
  private long countSupersededBytes(long after, BiPredicate<TenantAccount, Long> isUncounted) {
    return SupersededScan.step(
        store,
        counters.get(),
        after,
        (key, revision, bytes) -> {
          for (Tenant tenant : tenants.tenantsOfKey(key)) {
            TenantAccount account = accountOf(tenant);
            if (isUncounted.test(account, revision)) {
              account.addSuperseded(revision, bytes);
              changed.add(account);
            }
          }
        });
  }

  /// Counts a put or a deletion for every tenant that covers the key.
  void recordChange(ByteString key, @Nullable KeyMeta before, KeyMeta after, long supersededBytes) {
    if (tenants.isEmpty()) {
      return;
    }
    for (Tenant tenant : tenants.tenantsOfKey(key)) {
      TenantAccount account = accountOf(tenant);
      account.recordChange(key.size(), before, after, supersededBytes);
      changed.add(account);
    }
  }

  void compact(long revision) {
    if (tenants.isEmpty()) {
      return;
    }
    try (StateStore.View view = store.view()) {
      accounts.values().forEach(account -> account.compact(view, revision));
    }
    changed.addAll(accounts.values());
  }

  void writeTotals(StateStore.Batch batch) {
    changed.forEach(account -> account.writeTotals(batch));
  }

  /// Publishes the usage of the changed accounts, and returns a thread-safe view. The view always
  /// reads keys from `tree`, but reports the most recently published usage.
  TenantSpace publish(KeyTree tree) {
    if (tenants.isEmpty()) {
      return TenantSpace.NONE;
    }
    changed.forEach(TenantAccount::publish);
    changed.clear();
    Map<String, TenantAccount> current = accounts;
    return new TenantSpace(
        tenants, tenant -> requireNonNull(current.get(tenant.getName())).publishedUsage(), tree);
  }

  private TenantAccount accountOf(Tenant tenant) {
    return requireNonNull(accounts.get(tenant.getName()));
  }

  private void setAccounts(Stream<TenantAccount> all) {
    accounts = Maps.uniqueIndex(all.toList(), TenantAccount::name);
    tenants = Tenants.of(accounts.values().stream().map(TenantAccount::tenant).toList());
  }
}
