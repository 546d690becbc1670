package io.coxswain.operator.storeclient;

import java.util.Set;

/// A tenant of the store: users and key prefixes that share limits.
///
/// @param users their names in the store; empty for limits on a prefix
public record Tenant(String name, Set<String> users, Set<String> prefixes, Limits limits) {
  /// The feature level from which a cluster can have tenants.
  public static final int FEATURE_LEVEL = 2;

  /// The name prefix of the tenants that the operator manages. It leaves all other tenants alone.
  public static final String MANAGED = "coxswain:";

  public Tenant {
    users = Set.copyOf(users);
    prefixes = Set.copyOf(prefixes);
  }

  /// A limit of 0 means unlimited.
  public record Limits(
      long bytes, long keys, long leases, long watchers, int weight, boolean observeOnly) {}

  public boolean isManaged() {
    return name.startsWith(MANAGED);
  }

  /// Whether the two tenants share a user or a prefix, which the store does not allow.
  public boolean conflictsWith(Tenant other) {
    return !name.equals(other.name)
        && (users.stream().anyMatch(other.users::contains)
            || prefixes.stream().anyMatch(other.prefixes::contains));
  }
}
