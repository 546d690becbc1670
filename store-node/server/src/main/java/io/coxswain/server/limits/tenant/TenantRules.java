package io.coxswain.server.limits.tenant;

import com.google.common.base.Utf8;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.text.SafeText;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Validates a tenant, by itself and against the other tenants.
public final class TenantRules {
  private static final int TENANTS_MAX = 256;
  private static final int DEFINITION_BYTES_MAX = 1 << 20;
  private static final int LIST_MAX = 32;
  private static final int USER_BYTES_MAX = 256;
  private static final int PREFIX_BYTES_MAX = 4096;
  private static final int WEIGHT_MAX = 1000;
  private static final int QUOTED_BYTES_MAX = 100;
  private static final Pattern NAME = Pattern.compile("[\\w.:@/-]{1,128}");

  private TenantRules() {}

  /// Returns the tenant with its defaults filled in.
  ///
  /// @throws IllegalArgumentException with a message for the user, if it is invalid
  public static Tenant validate(Tenant tenant) {
    validateName(tenant.getName());
    require(
        tenant,
        tenant.getUsersCount() + tenant.getPrefixesCount() > 0,
        "it needs a user or a prefix");
    require(
        tenant,
        tenant.getUsersCount() <= LIST_MAX && tenant.getPrefixesCount() <= LIST_MAX,
        "it may have at most %d users and %d prefixes".formatted(LIST_MAX, LIST_MAX));
    require(
        tenant,
        tenant.getUsersList().stream().allMatch(TenantRules::isValidUserName),
        "a user name must have 1 to %d bytes".formatted(USER_BYTES_MAX));
    require(
        tenant,
        tenant.getPrefixesList().stream().allMatch(prefix -> prefix.size() <= PREFIX_BYTES_MAX),
        "a prefix may have at most %d bytes".formatted(PREFIX_BYTES_MAX));
    require(
        tenant,
        Integer.toUnsignedLong(tenant.getWeight()) <= WEIGHT_MAX,
        "its weight must be at most " + WEIGHT_MAX);
    require(
        tenant, tenant.getMode() != TenantMode.UNRECOGNIZED, "its mode must be enforce or observe");
    validateLimits(tenant);
    return tenant.toBuilder()
        .clearUsers()
        .addAllUsers(new LinkedHashSet<>(tenant.getUsersList()))
        .setWeight(Math.max(1, tenant.getWeight()))
        .build();
  }

  /// @throws IllegalArgumentException with a message for the user, if no tenant can have this name
  public static void validateName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "tenant name %s is invalid: use 1 to 128 letters, digits and . _ : @ / -"
              .formatted(quote(ByteString.copyFromUtf8(name))));
    }
  }

  private static void validateLimits(Tenant tenant) {
    TenantLimits limits = tenant.getLimits();
    require(
        tenant,
        Stream.of(TenantResource.values()).allMatch(resource -> resource.limitOf(tenant) >= 0),
        "a limit must be positive, or 0 for none");
    require(
        tenant,
        tenant.getPrefixesCount() > 0 || (limits.getBytes() == 0 && limits.getKeys() == 0),
        "bytes and keys are counted by prefix, so a limit on them needs a prefix");
    require(
        tenant,
        tenant.getUsersCount() > 0 || (limits.getLeases() == 0 && limits.getWatchers() == 0),
        "leases and watchers are counted by user, so a limit on them needs a user");
  }

  /// Whether a tenant can have a user of this name.
  public static boolean isValidUserName(String user) {
    return !user.isEmpty() && Utf8.encodedLength(user) <= USER_BYTES_MAX;
  }

  /// Returns why a valid tenant cannot be added or updated, or empty if it can. This method
  /// determines the result of a Raft entry, so changing its rules requires a new feature level.
  public static Optional<String> findConflict(Collection<Tenant> existing, Tenant tenant) {
    List<Tenant> others =
        existing.stream().filter(other -> !other.getName().equals(tenant.getName())).toList();
    return findCapacityConflict(others, tenant)
        .or(() -> others.stream().flatMap(other -> findOverlaps(other, tenant)).findFirst())
        .map(why -> "cannot set tenant %s: %s".formatted(tenant.getName(), why));
  }

  private static Optional<String> findCapacityConflict(List<Tenant> others, Tenant tenant) {
    if (others.size() >= TENANTS_MAX) {
      return Optional.of(
          "the cluster has the maximum of %d tenants; remove one first".formatted(TENANTS_MAX));
    }
    long bytes =
        tenant.getSerializedSize() + others.stream().mapToLong(Tenant::getSerializedSize).sum();
    return bytes > DEFINITION_BYTES_MAX
        ? Optional.of("all tenants together would exceed 1 MiB; use fewer or shorter prefixes")
        : Optional.empty();
  }

  private static Stream<String> findOverlaps(Tenant other, Tenant tenant) {
    Stream<String> users =
        tenant.getUsersList().stream()
            .filter(other.getUsersList()::contains)
            .map(user -> "user " + quote(ByteString.copyFromUtf8(user)));
    Stream<String> prefixes =
        tenant.getPrefixesList().stream()
            .filter(other.getPrefixesList()::contains)
            .map(prefix -> "prefix " + quote(prefix));
    return Stream.concat(users, prefixes)
        .map(shared ->
            "%s belongs to tenant %s; remove it from one of them"
                .formatted(shared, other.getName()));
  }

  private static String quote(ByteString text) {
    ByteString head = text.substring(0, Math.min(text.size(), QUOTED_BYTES_MAX));
    return "\"%s%s\"".formatted(SafeText.key(head), head.size() < text.size() ? "..." : "");
  }

  private static void require(Tenant tenant, boolean condition, String rule) {
    if (!condition) {
      throw new IllegalArgumentException(
          "tenant %s is invalid: %s".formatted(tenant.getName(), rule));
    }
  }
}
