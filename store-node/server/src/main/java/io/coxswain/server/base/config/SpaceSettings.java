package io.coxswain.server.base.config;

import java.time.Duration;

/// A member's storage quota, and the auto-compaction that it runs as the leader.
///
/// @param quotaBytes the data size that raises NOSPACE; 0 means no quota
public record SpaceSettings(long quotaBytes, CompactionMode compaction) {
  private static final int RESUME_BELOW_PERCENT = 80;

  /// Whether the data is far enough below the quota to resume writes after NOSPACE.
  public boolean hasHeadroomFor(long usedBytes) {
    return quotaBytes == 0 || usedBytes < quotaBytes / 100.0 * RESUME_BELOW_PERCENT;
  }

  /// Whether the quota is larger than that of `before`, or has been removed.
  public boolean hasLargerQuotaThan(SpaceSettings before) {
    return before.quotaBytes != 0 && (quotaBytes == 0 || quotaBytes > before.quotaBytes);
  }

  /// Converts to the `coxswain.admin.v1` message.
  public io.coxswain.api.admin.SpaceSettings toWire() {
    var wire = io.coxswain.api.admin.SpaceSettings.newBuilder().setQuotaBytes(quotaBytes);
    switch (compaction) {
      case CompactionMode.Off() -> {}
      case CompactionMode.Periodic(Duration retention) ->
          wire.setRetentionNanos(retention.toNanos());
      case CompactionMode.Revisions(long revisions) -> wire.setRetentionRevisions(revisions);
    }
    return wire.build();
  }

  /// @throws IllegalArgumentException if the settings are invalid
  public static SpaceSettings of(io.coxswain.api.admin.SpaceSettings wire) {
    if (wire.getQuotaBytes() < 0) {
      throw new IllegalArgumentException("the quota exceeds 2^63 bytes");
    }
    return new SpaceSettings(wire.getQuotaBytes(), compaction(wire));
  }

  private static CompactionMode compaction(io.coxswain.api.admin.SpaceSettings wire) {
    return switch (wire.getCompactionCase()) {
      case COMPACTION_NOT_SET -> CompactionMode.OFF;
      case RETENTION_NANOS -> {
        Duration retention = Duration.ofNanos(wire.getRetentionNanos());
        if (retention.compareTo(CompactionMode.Periodic.RETENTION_MIN) < 0) {
          throw new IllegalArgumentException("the retention is below 10 ms");
        }
        yield new CompactionMode.Periodic(retention);
      }
      case RETENTION_REVISIONS -> {
        if (wire.getRetentionRevisions() < 1) {
          throw new IllegalArgumentException("the retention must be at least one revision");
        }
        yield new CompactionMode.Revisions(wire.getRetentionRevisions());
      }
    };
  }
}
