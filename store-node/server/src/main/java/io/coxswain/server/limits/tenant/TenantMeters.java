package io.coxswain.server.limits.tenant;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.admin.TenantUsage;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;

/// The counts that are local to one member: open watchers, applied writes, and requests that exceeded a limit. Thread-safe.
public final class TenantMeters {
  private final Map<Series, Long> exceeded = new ConcurrentHashMap<>();

  /// The number of open watchers per user. Counting per user instead of per tenant lets a newly
  /// created tenant be charged for the watchers that its users already have open.
  private final Map<String, Long> watchers = new ConcurrentHashMap<>();

  private final Map<String, Long> writes = new ConcurrentHashMap<>();

  private record Series(String tenant, TenantResource resource, TenantMode mode) {}

  /// Counts a new watcher, unless an enforced limit forbids it.
  ///
  /// @return true if the watcher may be created; the caller must then call [#closeWatcher] exactly
  ///     once
  public synchronized boolean tryOpenWatcher(Tenants tenants, String user) {
    Tenant tenant = tenants.findByUser(user).orElse(null);
    if (tenant != null
        && TenantResource.WATCHERS.exceedsLimit(tenant, watcherCountOf(tenant) + 1)) {
      countExceeded(new TenantExcess(tenant, TenantResource.WATCHERS));
      if (tenant.getMode() == TenantMode.TENANT_MODE_ENFORCE) {
        return false;
      }
    }
    watchers.merge(user, 1L, Long::sum);
    return true;
  }

  public void closeWatcher(String user) {
    watchers.computeIfPresent(user, (_, open) -> open == 1 ? null : open - 1);
  }

  public long watcherCountOf(Tenant tenant) {
    return tenant.getUsersList().stream().mapToLong(user -> watchers.getOrDefault(user, 0L)).sum();
  }

  /// Counts a request that was rejected, or that would have been if the tenant were not in observe mode.
  public void countExceeded(TenantExcess excess) {
    Tenant tenant = excess.tenant();
    exceeded.merge(
        new Series(tenant.getName(), excess.resource(), tenant.getMode()), 1L, Long::sum);
  }

  /// Builds a resource's usage report from `used` and the counts of requests that exceeded its
  /// limit.
  public TenantUsage usageReport(Tenant tenant, TenantResource resource, long used) {
    return TenantUsage.newBuilder()
        .setUsed(used)
        .setRejected(exceededCount(tenant, resource, TenantMode.TENANT_MODE_ENFORCE))
        .setWouldReject(exceededCount(tenant, resource, TenantMode.TENANT_MODE_OBSERVE))
        .build();
  }

  private long exceededCount(Tenant tenant, TenantResource resource, TenantMode mode) {
    return exceeded.getOrDefault(new Series(tenant.getName(), resource, mode), 0L);
  }

  /// Counts an applied write, whichever member proposed it, if its user belongs to a tenant.
  public void countWrite(Tenants tenants, String user) {
    if (tenants.findByUser(user).isPresent()) {
      writes.merge(user, 1L, Long::sum);
    }
  }

  /// Reports and resets each user's write count. Only one consumer may call it.
  public void drainWriteCounts(ObjLongConsumer<String> report) {
    writes
        .keySet()
        .forEach(user -> report.accept(user, Objects.requireNonNull(writes.remove(user))));
  }

  /// Drops the counts of deleted tenants.
  public void removeDeletedTenants(Tenants tenants) {
    exceeded.keySet().removeIf(series -> tenants.findByName(series.tenant()).isEmpty());
  }
}
