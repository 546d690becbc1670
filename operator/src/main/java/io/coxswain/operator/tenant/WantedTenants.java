package io.coxswain.operator.tenant;

import io.coxswain.crd.v1alpha1.LimitsSpec;
import io.coxswain.crd.v1alpha1.PrefixLimitsSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.user.UserPlan;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tenants that a spec asks for.
final class WantedTenants {
  static final String USER = Tenant.MANAGED + "user:";
  private static final String PREFIX = Tenant.MANAGED + "prefix:";

  private WantedTenants() {}

  static boolean specHasLimits(StoreClusterSpec spec) {
    return !spec.wantedPrefixLimits().isEmpty()
        || spec.wantedUsers().stream().anyMatch(user -> user.limits() != null);
  }

  /// @param manual the tenants that the operator does not manage
  static List<Tenant> of(StoreClusterSpec spec, AuthState auth, List<Tenant> manual) {
    List<Tenant> wanted =
        Stream.concat(
                spec.wantedUsers().stream()
                    .filter(user -> user.limits() != null)
                    .map(user -> ofUser(user, auth)),
                spec.wantedPrefixLimits().stream()
                    .filter(entry -> entry.prefix() != null)
                    .map(WantedTenants::ofPrefix))
            .toList();
    List<Tenant> all = Stream.concat(wanted.stream(), manual.stream()).toList();
    return wanted.stream()
        .map(tenant -> hasPrefixLimits(tenant) ? tenant : withoutSharedPrefixes(tenant, all))
        .toList();
  }

  /// Whether the tenant belongs to a user that the operator has not created yet.
  static boolean awaitsUser(Tenant tenant) {
    return tenant.name().startsWith(USER) && tenant.users().isEmpty();
  }

  /// Describes a tenant for messages by the spec's user or `prefixLimits` entry that defines it.
  static String describe(String name) {
    if (name.startsWith(USER)) {
      return "user " + name.substring(USER.length());
    }
    return name.startsWith(PREFIX)
        ? "prefixLimits entry " + name.substring(PREFIX.length())
        : "tenant " + name;
  }

  private static Tenant ofUser(UserSpec user, AuthState auth) {
    List<String> writable =
        user.wantedPermissions().stream()
            .filter(permission -> permission.wantedAccess() != UserSpec.Access.READ)
            .flatMap(permission -> Stream.ofNullable(permission.prefix()))
            .toList();
    Set<String> outermost =
        writable.stream()
            .filter(prefix -> writable.stream().filter(prefix::startsWith).allMatch(prefix::equals))
            .collect(Collectors.toSet());
    return new Tenant(
        USER + user.name(),
        Set.copyOf(UserPlan.usernames(auth, user.name())),
        outermost,
        limits(Objects.requireNonNull(user.limits())));
  }

  private static Tenant ofPrefix(PrefixLimitsSpec entry) {
    return new Tenant(
        PREFIX + entry.name(),
        Set.of(),
        Set.of(Objects.requireNonNull(entry.prefix())),
        limits(entry.asLimits()));
  }

  private static Tenant.Limits limits(LimitsSpec spec) {
    return new Tenant.Limits(
        spec.bytes() == null ? 0 : ByteSize.parse(spec.bytes()),
        Objects.requireNonNullElse(spec.keys(), 0L),
        Objects.requireNonNullElse(spec.leases(), 0L),
        Objects.requireNonNullElse(spec.watchers(), 0L),
        Objects.requireNonNullElse(spec.weight(), 1),
        spec.mode() == LimitsSpec.Mode.OBSERVE);
  }

  /// Whether the tenant's limits depend on its prefixes. Lease limits, watcher limits and weights
  /// are independent of prefixes, so users that share a prefix can each have their own.
  private static boolean hasPrefixLimits(Tenant tenant) {
    return tenant.name().startsWith(PREFIX)
        || tenant.limits().bytes() > 0
        || tenant.limits().keys() > 0;
  }

  private static Tenant withoutSharedPrefixes(Tenant tenant, List<Tenant> all) {
    Set<String> own =
        tenant.prefixes().stream()
            .filter(prefix ->
                all.stream().filter(other -> other.prefixes().contains(prefix)).count() == 1)
            .collect(Collectors.toSet());
    return new Tenant(tenant.name(), tenant.users(), own, tenant.limits());
  }
}
