package io.coxswain.server.node;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.api.admin.TenantUsage;
import io.coxswain.server.base.metrics.LimitMetric;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.cluster.state.AppliedState;
import io.coxswain.server.limits.tenant.TenantMeters;
import io.coxswain.server.limits.tenant.TenantResource;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// The usage of every tenant against its limits, for `ListTenants` and for the metrics.
record TenantReport(AppliedState state) {
  List<TenantStatus> statuses() {
    TenantSpace space = state.tenantSpace();
    return space.tenants().all().stream()
        .map(tenant -> status(tenant, space.usageOf(tenant)))
        .toList();
  }

  private TenantStatus status(Tenant tenant, TenantSpace.Usage usage) {
    TenantMeters meters = state.tenantMeters();
    return TenantStatus.newBuilder()
        .setTenant(tenant)
        .setBytes(meters.usageReport(tenant, TenantResource.BYTES, usage.bytes()))
        .setKeys(meters.usageReport(tenant, TenantResource.KEYS, usage.keys()))
        .setLeases(meters.usageReport(tenant, TenantResource.LEASES, state.leaseCount(tenant)))
        .setWatchers(
            meters.usageReport(tenant, TenantResource.WATCHERS, meters.watcherCountOf(tenant)))
        .setKeyMemory(meters.usageReport(tenant, TenantResource.KEY_MEMORY, usage.keyMemory()))
        .setHistoryBytes(usage.historyBytes())
        .setCounting(usage.counting())
        .build();
  }

  void registerMetrics(Metrics metrics) {
    metrics.registerMultiCallback(
        LimitMetric.TENANT_USAGE, () -> usageSamples(TenantUsage::getUsed));
    metrics.registerMultiCallback(
        LimitMetric.TENANT_REJECTED, () -> usageSamples(TenantUsage::getRejected));
    metrics.registerMultiCallback(
        LimitMetric.TENANT_WOULD_REJECT, () -> usageSamples(TenantUsage::getWouldReject));
    metrics.registerMultiCallback(LimitMetric.TENANT_LIMIT, this::limitSamples);
    metrics.registerMultiCallback(LimitMetric.TENANT_WEIGHT, this::weightSamples);
  }

  private Map<List<String>, Double> usageSamples(ToDoubleFunction<TenantUsage> value) {
    Map<List<String>, Double> samples = new HashMap<>();
    for (TenantStatus status : statuses()) {
      for (TenantResource resource : TenantResource.values()) {
        samples.put(
            List.of(status.getTenant().getName(), resource.label()),
            value.applyAsDouble(usageOf(status, resource)));
      }
    }
    return samples;
  }

  private static TenantUsage usageOf(TenantStatus status, TenantResource resource) {
    return switch (resource) {
      case BYTES -> status.getBytes();
      case KEYS -> status.getKeys();
      case LEASES -> status.getLeases();
      case WATCHERS -> status.getWatchers();
      case KEY_MEMORY -> status.getKeyMemory();
    };
  }

  private Map<List<String>, Double> limitSamples() {
    Map<List<String>, Double> samples = new HashMap<>();
    for (Tenant tenant : state.tenantSpace().tenants().all()) {
      for (TenantResource resource : TenantResource.values()) {
        if (resource.limitOf(tenant) > 0) {
          samples.put(
              List.of(tenant.getName(), resource.label()), (double) resource.limitOf(tenant));
        }
      }
    }
    return samples;
  }

  private Map<List<String>, Double> weightSamples() {
    Map<List<String>, Double> samples = new HashMap<>();
    for (Tenant tenant : state.tenantSpace().tenants().all()) {
      String mode = tenant.getMode() == TenantMode.TENANT_MODE_OBSERVE ? "observe" : "enforce";
      samples.put(List.of(tenant.getName(), mode), (double) tenant.getWeight());
    }
    return samples;
  }
}
