package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.tools.keys.PrefixDiff.Action;
import io.coxswain.tools.keys.PrefixDiff.Difference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Adds up the changes of a prefix restore, and compares them with the tenants' limits, the quota
/// and the key memory. The restore deletes keys before it puts any, so a rejected put would leave
/// the prefix worse off than before.
///
/// Deleted and replaced values count until a compaction, so no change frees any bytes.
final class SpaceCheck {
  /// The overhead of a stored record over the restored `KeyValue`: its revision key and longer
  /// varints.
  private static final int RECORD_BYTES = 32;

  /// The maximum number of bytes by which a member overestimates the size of a put when it checks a
  /// tenant's limit.
  private static final int TENANT_MARGIN_BYTES = 40;

  private static final int QUOTA_MARGIN_BYTES = 256;

  /// The memory overhead per key in a member.
  private static final int KEY_MEMORY_BYTES = 40;

  /// A fifth of the key index memory is reserved for small tenants. A large tenant that has a byte
  /// or key limit cannot use that reserve.
  private static final int KEY_MEMORY_RESERVE_DIVISOR = 5;

  private final SpaceStatus space;
  private final Demand total = new Demand();
  private final List<Account> tenants;

  private record Account(TenantStatus status, Demand demand) {}

  SpaceCheck(SpaceStatus space, List<TenantStatus> tenants) {
    this.space = space;
    this.tenants =
        tenants.stream()
            .filter(status -> status.getTenant().getMode() == TenantMode.TENANT_MODE_ENFORCE)
            .map(status -> new Account(status, new Demand()))
            .toList();
  }

  void add(Difference difference) {
    if (!difference.needsWrite()) {
      return;
    }
    total.add(difference);
    ByteString key = difference.wanted().getKey();
    for (Account account : tenants) {
      if (account.status().getTenant().getPrefixesList().stream().anyMatch(key::startsWith)) {
        account.demand().add(difference);
      }
    }
  }

  /// @throws IOException with every limit that the changes would exceed
  void requireEnoughSpace() throws IOException {
    List<String> shortages = new ArrayList<>();
    if (total.puts > 0) {
      checkCluster(shortages);
    }
    for (Account account : tenants) {
      if (account.demand().puts > 0) {
        checkTenant(account.status(), account.demand(), shortages);
      }
    }
    if (!shortages.isEmpty()) {
      throw new IOException(
          "the restore does not fit, so nothing was changed. " + String.join(" ", shortages));
    }
  }

  private void checkCluster(List<String> shortages) {
    if (space.getAlarmsList().stream().anyMatch(each -> each.getAlarm() == AlarmType.NOSPACE)) {
      shortages.add(
          "The cluster rejects writes with NOSPACE. Free space and disarm the alarm first.");
    }
    long quota = space.getSettings().getQuotaBytes();
    long needed = space.getUsedBytes() + total.bytesWithMargin(QUOTA_MARGIN_BYTES);
    if (quota > 0 && needed >= quota) {
      shortages.add(
          "The cluster would use %d bytes, and its quota is %d. Raise the quota, or compact the history."
              .formatted(needed, quota));
    }
    if (space.getKeysBytesMax() > 0 && remainingKeyMemory() <= 0) {
      shortages.add(
          "The keys would take %d bytes of a member's memory, which has %d for them. Raise the members' memory limit."
              .formatted(space.getKeysBytes() + total.keyMemory, space.getKeysBytesMax()));
    }
  }

  private void checkTenant(TenantStatus status, Demand demand, List<String> shortages) {
    Tenant tenant = status.getTenant();
    TenantLimits limits = tenant.getLimits();
    long bytes = status.getBytes().getUsed() + demand.bytesWithMargin(TENANT_MARGIN_BYTES);
    if (limits.getBytes() > 0 && bytes > limits.getBytes()) {
      shortages.add(
          "The tenant %s would use %d bytes, and its limit is %d; replaced and deleted values count until a compaction. Raise the limit for the restore."
              .formatted(tenant.getName(), bytes, limits.getBytes()));
    }
    if (demand.creates == 0) {
      return;
    }
    long keys = status.getKeys().getUsed() + demand.creates - demand.deletes;
    if (limits.getKeys() > 0 && keys > limits.getKeys()) {
      shortages.add(
          "The tenant %s would have %d keys, and its limit is %d. Raise the limit."
              .formatted(tenant.getName(), keys, limits.getKeys()));
    }
    if ((limits.getBytes() > 0 || limits.getKeys() > 0)
        && remainingKeyMemory() <= space.getKeysBytesMax() / KEY_MEMORY_RESERVE_DIVISOR
        && status.getKeyMemory().getUsed() + demand.keyMemory > remainingKeyMemory()) {
      shortages.add(
          "The keys of the tenant %s would need the key memory that is reserved for smaller tenants. Raise the members' memory limit."
              .formatted(tenant.getName()));
    }
  }

  /// The key memory that would be free after the restore.
  private long remainingKeyMemory() {
    return space.getKeysBytesMax() - space.getKeysBytes() - total.keyMemory;
  }

  /// The usage that the changes add to a tenant or to the cluster.
  private static final class Demand {
    long bytes;
    long keyMemory;
    long puts;
    long creates;
    long deletes;

    void add(Difference difference) {
      int keyBytes = difference.wanted().getKey().size();
      if (difference.action() == Action.DELETE) {
        deletes++;
        bytes += RECORD_BYTES + keyBytes;
        keyMemory -= KEY_MEMORY_BYTES + keyBytes;
        return;
      }
      puts++;
      bytes += RECORD_BYTES + difference.wanted().getSerializedSize();
      if (difference.action() == Action.CREATE) {
        creates++;
        keyMemory += KEY_MEMORY_BYTES + keyBytes;
      }
    }

    long bytesWithMargin(int bytesPerPut) {
      return bytes + bytesPerPut * Math.min(puts, GuardedWriter.TXN_KEYS_MAX);
    }
  }
}
