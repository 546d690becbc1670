package io.coxswain.operator.storeclient;

/// One change to the tenants of a store.
public sealed interface TenantChange {
  String name();

  /// Creates or replaces a tenant.
  record Put(Tenant tenant) implements TenantChange {
    @Override
    public String name() {
      return tenant.name();
    }
  }

  /// Removes a tenant's limits. Its keys, leases and users stay.
  record Delete(String name) implements TenantChange {}
}
