package io.coxswain.cli.command;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.LimitsSpec;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.view.Quantities;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags of `limits --set`. A flag that is omitted leaves its setting unchanged.
final class TenantOptions {
  private static final int WEIGHT_MAX = 1000;

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description = "A key prefix whose bytes and keys are counted. Repeat it for several.")
  @Nullable List<String> prefixes;

  @Option(
      names = "--for-user",
      paramLabel = "USER",
      description = "A user whose leases and watchers are counted. Repeat it for several.")
  @Nullable List<String> users;

  @Option(
      names = "--max-bytes",
      paramLabel = "SIZE",
      description = "Limit on keys, values and history, such as 200Mi. 0 removes it.")
  @Nullable String bytes;

  @Option(names = "--max-keys", paramLabel = "N", description = "Limit on keys. 0 removes it.")
  @Nullable Long keys;

  @Option(names = "--max-leases", paramLabel = "N", description = "Limit on leases. 0 removes it.")
  @Nullable Long leases;

  @Option(
      names = "--max-watchers",
      paramLabel = "N",
      description = "Limit on watchers per member. 0 removes it.")
  @Nullable Long watchers;

  @Option(
      names = "--weight",
      paramLabel = "N",
      description = "Share of a busy member, from 1 to 1000. A new tenant has 1.")
  @Nullable Integer weight;

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "enforce, or observe to reject nothing. A new tenant is enforced.")
  LimitsSpec.@Nullable Mode mode;

  boolean isEmpty() {
    return Stream.<@Nullable Object>of(prefixes, users, bytes, keys, leases, watchers, weight, mode)
        .allMatch(Objects::isNull);
  }

  /// @throws UserError if a value is invalid
  void validate() {
    // Reject the suffixes n, u and m, because Kubernetes reads 200m as a fifth of a byte.
    if (bytes != null
        && (bytes.matches("-.*|.*[num]") || Quantities.parseAmount(bytes).isEmpty())) {
      throw new UserError(
          "--max-bytes is '%s', but must be a size such as 200Mi, 1.5Gi or 500M.", bytes);
    }
    requireNonNegative("--max-keys", keys);
    requireNonNegative("--max-leases", leases);
    requireNonNegative("--max-watchers", watchers);
    if (weight != null && (weight < 1 || weight > WEIGHT_MAX)) {
      throw new UserError("--weight is %d, but must be from 1 to %d.", weight, WEIGHT_MAX);
    }
  }

  private static void requireNonNegative(String flag, @Nullable Long value) {
    if (value != null && value < 0) {
      throw new UserError("%s is %d, but must be positive, or 0 for no limit.", flag, value);
    }
  }

  Tenant applyTo(Tenant existing) {
    Tenant.Builder tenant = existing.toBuilder();
    if (prefixes != null) {
      tenant
          .clearPrefixes()
          .addAllPrefixes(prefixes.stream().distinct().map(ByteString::copyFromUtf8).toList());
    }
    if (users != null) {
      tenant.clearUsers().addAllUsers(users.stream().distinct().toList());
    }
    if (mode != null) {
      tenant.setMode(
          mode == LimitsSpec.Mode.OBSERVE
              ? TenantMode.TENANT_MODE_OBSERVE
              : TenantMode.TENANT_MODE_ENFORCE);
    }
    Optional.ofNullable(weight).ifPresent(tenant::setWeight);
    TenantLimits.Builder limits = tenant.getLimitsBuilder();
    Optional.ofNullable(bytes).map(ByteSize::parse).ifPresent(limits::setBytes);
    Optional.ofNullable(keys).ifPresent(limits::setKeys);
    Optional.ofNullable(leases).ifPresent(limits::setLeases);
    Optional.ofNullable(watchers).ifPresent(limits::setWatchers);
    return tenant.build();
  }
}
