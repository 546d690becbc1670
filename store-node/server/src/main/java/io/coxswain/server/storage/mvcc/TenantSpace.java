package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.limits.tenant.Tenants;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.KeyTreeBuilder;
import java.util.function.Function;

/// The input to tenant limit checks: the tenants, their usage and the current keys.
public final class TenantSpace {
  public static final TenantSpace NONE =
      new TenantSpace(Tenants.NONE, _ -> Usage.NONE, new KeyTreeBuilder().build());

  private final Tenants tenants;
  private final Function<Tenant, Usage> usage;
  private final KeyTree keys;

  /// The space that one tenant uses.
  ///
  /// @param keyMemory an estimate of its keys' bytes in the key index
  /// @param liveBytes the records of its current keys
  /// @param historyBytes the replaced and deleted records that are not compacted yet
  /// @param counting whether `historyBytes` is still incomplete
  public record Usage(
      long keys, long keyMemory, long liveBytes, long historyBytes, boolean counting) {
    static final Usage NONE = new Usage(0, 0, 0, 0, false);

    public long bytes() {
      return liveBytes + historyBytes;
    }
  }

  TenantSpace(Tenants tenants, Function<Tenant, Usage> usage, KeyTree keys) {
    this.tenants = tenants;
    this.usage = usage;
    this.keys = keys;
  }

  public Tenants tenants() {
    return tenants;
  }

  /// @param tenant one of [#tenants()]
  public Usage usageOf(Tenant tenant) {
    return usage.apply(tenant);
  }

  /// Whether the history of any tenant is still being counted.
  public boolean isCountingHistory() {
    return tenants.all().stream().anyMatch(tenant -> usageOf(tenant).counting());
  }

  /// The size of a key with its value and metadata, or 0 if it does not exist.
  public int storedBytes(ByteString key) {
    KeyMeta meta = keys.get(key.toByteArray());
    return meta == null ? 0 : meta.storedBytes();
  }

  /// The number of keys in a range, in logarithmic time.
  public long countKeys(KeyRange range) {
    return keys.count(range);
  }
}
