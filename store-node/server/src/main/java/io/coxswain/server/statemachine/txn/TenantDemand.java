package io.coxswain.server.statemachine.txn;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.keys.KeyRangeSet;
import io.coxswain.server.limits.tenant.TenantExcess;
import io.coxswain.server.limits.tenant.TenantResource;
import io.coxswain.server.limits.tenant.Tenants;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The bytes and keys that the operations of one request would add to each tenant.
///
/// Only puts add anything, so a request without a put exceeds no limit. The result determines
/// whether a committed entry is rejected, so changing the calculation needs a new feature level.
public final class TenantDemand {
  /// An upper bound on the size of a record, excluding its key and value.
  private static final int RECORD_OVERHEAD = 72;

  private final TenantSpace space;
  private final Map<Tenant, List<PutRequest>> puts = new LinkedHashMap<>();
  private final KeyRangeSet deleted = new KeyRangeSet();

  /// @param operations the operations to count; nested transactions are ignored
  public TenantDemand(TenantSpace space, List<RequestOp> operations) {
    this.space = space;
    for (RequestOp operation : operations) {
      if (operation.hasRequestPut()) {
        add(operation.getRequestPut());
      } else if (operation.hasRequestDeleteRange()) {
        DeleteRangeRequest delete = operation.getRequestDeleteRange();
        deleted.add(KeyRange.of(delete.getKey(), delete.getRangeEnd()));
      }
    }
  }

  public TenantDemand(TenantSpace space, PutRequest put) {
    this.space = space;
    add(put);
  }

  private void add(PutRequest put) {
    for (Tenant tenant : space.tenants().tenantsOfKey(put.getKey())) {
      if (tenant.getLimits().getBytes() > 0 || tenant.getLimits().getKeys() > 0) {
        puts.computeIfAbsent(tenant, _ -> new ArrayList<>()).add(put);
      }
    }
  }

  /// The limits on bytes and keys that the request would exceed.
  public List<TenantExcess> exceededLimits() {
    List<TenantExcess> excesses = new ArrayList<>();
    puts.forEach((tenant, tenantPuts) -> {
      TenantSpace.Usage usage = space.usageOf(tenant);
      if (TenantResource.BYTES.exceedsLimit(tenant, usage.bytes() + bytesOf(tenantPuts))) {
        excesses.add(new TenantExcess(tenant, TenantResource.BYTES));
      }
      // Look up the keys only if the tenant is close to its limit.
      if (TenantResource.KEYS.exceedsLimit(tenant, usage.keys() + tenantPuts.size())) {
        long added = countCreatedKeys(tenantPuts) - countDeletedKeys(tenant);
        if (added > 0 && TenantResource.KEYS.exceedsLimit(tenant, usage.keys() + added)) {
          excesses.add(new TenantExcess(tenant, TenantResource.KEYS));
        }
      }
    });
    return excesses;
  }

  /// Returns the tenants in which the request would create a key. Tenants without a byte or key
  /// limit are omitted.
  public Stream<Tenant> tenantsWithNewKeys() {
    return puts.entrySet().stream()
        .filter(tenantPuts -> countCreatedKeys(tenantPuts.getValue()) > 0)
        .map(Map.Entry::getKey);
  }

  private long bytesOf(List<PutRequest> tenantPuts) {
    long bytes = 0;
    for (PutRequest put : tenantPuts) {
      bytes += RECORD_OVERHEAD;
      bytes +=
          put.getIgnoreValue()
              ? space.storedBytes(put.getKey())
              : put.getKey().size() + put.getValue().size();
    }
    return bytes;
  }

  /// Counts the puts that create a key. This includes a put that recreates a key after an
  /// open-ended deletion in the same request.
  private long countCreatedKeys(List<PutRequest> tenantPuts) {
    return tenantPuts.stream()
        .map(PutRequest::getKey)
        .filter(key -> space.storedBytes(key) == 0 || deleted.contains(key))
        .count();
  }

  private long countDeletedKeys(Tenant tenant) {
    return Tenants.rangesOf(tenant).stream()
        .flatMap(range -> deleted.intersection(range).stream())
        .mapToLong(space::countKeys)
        .sum();
  }
}
