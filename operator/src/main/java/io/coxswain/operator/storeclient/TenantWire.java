package io.coxswain.operator.storeclient;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.ListTenantsResponse;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.TenantLimits;
import io.coxswain.api.admin.TenantMode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Converts tenants to and from their protocol messages.
final class TenantWire {
  private TenantWire() {}

  static List<Tenant> tenants(ListTenantsResponse response) {
    return response.getTenantsList().stream().map(status -> tenant(status.getTenant())).toList();
  }

  private static Tenant tenant(io.coxswain.api.admin.Tenant tenant) {
    TenantLimits limits = tenant.getLimits();
    return new Tenant(
        tenant.getName(),
        Set.copyOf(tenant.getUsersList()),
        tenant.getPrefixesList().stream().map(ByteString::toStringUtf8).collect(Collectors.toSet()),
        new Tenant.Limits(
            limits.getBytes(),
            limits.getKeys(),
            limits.getLeases(),
            limits.getWatchers(),
            tenant.getWeight(),
            tenant.getMode() == TenantMode.TENANT_MODE_OBSERVE));
  }

  static PutTenantRequest toRequest(Tenant tenant) {
    Tenant.Limits limits = tenant.limits();
    return PutTenantRequest.newBuilder()
        .setTenant(
            io.coxswain.api.admin.Tenant.newBuilder()
                .setName(tenant.name())
                .addAllUsers(tenant.users().stream().sorted().toList())
                .addAllPrefixes(
                    tenant.prefixes().stream().sorted().map(ByteString::copyFromUtf8).toList())
                .setLimits(
                    TenantLimits.newBuilder()
                        .setBytes(limits.bytes())
                        .setKeys(limits.keys())
                        .setLeases(limits.leases())
                        .setWatchers(limits.watchers()))
                .setWeight(limits.weight())
                .setMode(
                    limits.observeOnly()
                        ? TenantMode.TENANT_MODE_OBSERVE
                        : TenantMode.TENANT_MODE_ENFORCE))
        .build();
  }
}
