package io.coxswain.server.limits.tenant;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import java.util.List;
import java.util.function.ToLongFunction;

/// A limit that a request would exceed.
public record TenantExcess(Tenant tenant, TenantResource resource) {
  /// Returns the tenant limit that granting the user one more lease would exceed, if any.
  ///
  /// @param leases returns the number of leases that a tenant has
  public static List<TenantExcess> forLeaseGrant(
      Tenants tenants, String user, ToLongFunction<Tenant> leases) {
    return tenants
        .findByUser(user)
        .filter(
            tenant -> TenantResource.LEASES.exceedsLimit(tenant, leases.applyAsLong(tenant) + 1))
        .map(tenant -> List.of(new TenantExcess(tenant, TenantResource.LEASES)))
        .orElse(List.of());
  }

  /// Whether a request that exceeds these limits must be rejected.
  public static boolean anyEnforced(List<TenantExcess> excesses) {
    return !excesses.isEmpty()
        && excesses.stream()
            .anyMatch(excess -> excess.tenant.getMode() == TenantMode.TENANT_MODE_ENFORCE);
  }
}
