package io.coxswain.server.limits.tenant;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import java.util.stream.Stream;

/// Builders of tenants for tests.
public final class TenantFixtures {
  private TenantFixtures() {}

  public static Tenant.Builder tenant(String name, String... prefixes) {
    return Tenant.newBuilder()
        .setName(name)
        .setWeight(1)
        .addAllPrefixes(Stream.of(prefixes).map(ByteString::copyFromUtf8).toList());
  }

  public static TenantLimits.Builder limits() {
    return TenantLimits.newBuilder();
  }
}
