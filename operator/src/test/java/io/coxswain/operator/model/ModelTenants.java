package io.coxswain.operator.model;

import io.coxswain.crd.v1alpha1.PrefixLimitsSpec;
import io.coxswain.crd.v1alpha1.StoreSpecBuilder;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.storeclient.TenantChange;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tenants of a [ModelCluster]. It rejects the changes that a member rejects.
public final class ModelTenants {
  /// By name.
  public final SortedMap<String, Tenant> stored = new TreeMap<>();

  /// Whether the request that lists them fails.
  public boolean unreadable;

  /// How many changes were requested, including rejected ones.
  public int requests;

  public int rejections;

  private final ModelCluster cluster;

  ModelTenants(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// Sets `spec.store` to these limits.
  public void limitPrefixes(PrefixLimitsSpec... entries) {
    cluster.store = StoreSpecBuilder.builder().prefixLimits(List.of(entries)).build();
  }

  Optional<List<Tenant>> list() {
    return unreadable ? Optional.empty() : Optional.of(List.copyOf(stored.values()));
  }

  Outcome carryOut(TenantChange change) {
    requests++;
    if (cluster.levels.level < 2
        || (change instanceof TenantChange.Put(Tenant tenant) && !isValid(tenant))) {
      rejections++;
      return new Outcome.NotDone("rejected: " + change);
    }
    switch (change) {
      case TenantChange.Put(Tenant tenant) -> stored.put(tenant.name(), tenant);
      case TenantChange.Delete(String name) -> stored.remove(name);
    }
    return new Outcome.Done();
  }

  private boolean isValid(Tenant tenant) {
    return !(tenant.users().isEmpty() && tenant.prefixes().isEmpty())
        && stored.values().stream()
            .filter(other -> !other.name().equals(tenant.name()))
            .allMatch(other ->
                Collections.disjoint(other.prefixes(), tenant.prefixes())
                    && Collections.disjoint(other.users(), tenant.users()));
  }

  /// Whether exactly the entries of the spec have tenants, if the feature level allows any.
  boolean fitTheSpec() {
    Set<String> wanted =
        Stream.concat(
                cluster.spec().wantedUsers().stream()
                    .filter(user -> user.limits() != null)
                    .map(user -> "coxswain:user:" + user.name()),
                cluster.spec().wantedPrefixLimits().stream()
                    .map(entry -> "coxswain:prefix:" + entry.name()))
            .collect(Collectors.toSet());
    return stored.keySet().equals(cluster.levels.level < 2 ? Set.of() : wanted);
  }

  /// Omits the users, whose names contain a time.
  @Override
  public String toString() {
    return stored.values().stream()
        .map(tenant -> tenant.name() + tenant.prefixes() + tenant.limits())
        .toList()
        .toString();
  }
}
