package io.coxswain.server.limits.tenant;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import java.util.Locale;

/// A resource whose use is counted by tenant.
public enum TenantResource {
  BYTES,
  KEYS,
  LEASES,
  WATCHERS,
  /// The tenant's bytes in the key index. There is no configurable limit; the member's memory
  /// bounds them.
  KEY_MEMORY;

  /// Returns the tenant's limit for this resource, or 0 if it has none.
  public long limitOf(Tenant tenant) {
    TenantLimits limits = tenant.getLimits();
    return switch (this) {
      case BYTES -> limits.getBytes();
      case KEYS -> limits.getKeys();
      case LEASES -> limits.getLeases();
      case WATCHERS -> limits.getWatchers();
      case KEY_MEMORY -> 0;
    };
  }

  /// Whether an amount is above the tenant's limit.
  public boolean exceedsLimit(Tenant tenant, long amount) {
    long limit = limitOf(tenant);
    return limit > 0 && amount > limit;
  }

  /// The value of the metric label `resource`.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
