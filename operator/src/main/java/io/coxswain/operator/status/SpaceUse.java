package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.StoreSpec;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.assess.membership.ShortDisks;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.MemberReport.Space;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Builds the messages about the store's space usage, as the leader reports it.
final class SpaceUse {
  private static final int WARNED_FROM_PERCENT = 80;
  private static final int USED_UP_PERCENT = 100;

  private static final long MEBIBYTE = 1 << 20;

  private static final String DISK_REMEDY =
      "; raise spec.storage.size or delete other files from the volume";

  private SpaceUse() {}

  /// The members that are short of disk space, and the remedy; empty if there is none.
  static Optional<String> describeShortDisks(ClusterView view) {
    return ShortDisks.describe(view).map(disks -> disks + DISK_REMEDY);
  }

  /// The cause of a NOSPACE alarm and its remedy; empty if there is no alarm.
  static Optional<String> describeNoSpaceAlarm(ClusterView view) {
    return space(view)
        .filter(space -> !space.fullMembers().isEmpty())
        .map(space -> "writes are rejected (NOSPACE), but reads work: " + remedy(view, space));
  }

  private static String remedy(ClusterView view, Space space) {
    List<String> fullOfKeys =
        podsMatching(view, member -> member.keys().percentUsed() >= USED_UP_PERCENT);
    Optional<String> lowDisks = ShortDisks.describe(view);
    if (lowDisks.isPresent() && fullOfKeys.isEmpty() && dataPercent(space) < USED_UP_PERCENT - 1) {
      return lowDisks.get() + DISK_REMEDY + ", and writes resume automatically";
    }
    if (!fullOfKeys.isEmpty()) {
      return "the keys have filled the memory that %s can use for them (%s), so a larger disk or quota does not help; delete keys or give the members more memory (docs/runbooks/more-memory.md), and writes resume automatically"
          .formatted(String.join(", ", fullOfKeys), ByteSize.format(space.keys().bytesMax()));
    }
    if (dataPercent(space) >= WARNED_FROM_PERCENT) {
      return "the data uses %s; raise %s and writes resume automatically, or delete keys, compact and run: etcdctl alarm disarm"
          .formatted(describeUsage(space), fieldsToRaise(view));
    }
    return "space is available again and the data uses %s; to resume writes, run: etcdctl alarm disarm"
        .formatted(describeUsage(space));
  }

  /// The pods whose own space report matches the predicate.
  private static List<String> podsMatching(ClusterView view, Predicate<Space> predicate) {
    return view.answers().entrySet().stream()
        .filter(entry ->
            entry.getValue().response().flatMap(MemberReport::space).filter(predicate).isPresent())
        .map(Map.Entry::getKey)
        .toList();
  }

  /// A warning that the quota or the key memory is nearly full; empty if neither is.
  static Optional<String> describeLowSpace(ClusterView view) {
    return space(view)
        .flatMap(space -> {
          if (dataPercent(space) >= WARNED_FROM_PERCENT) {
            return Optional.of(
                "the data uses %s%s; raise %s or delete keys before writes are rejected"
                    .formatted(describeUsage(space), describeGrowth(space), fieldsToRaise(view)));
          }
          return space.keys().percentUsed() >= WARNED_FROM_PERCENT
              ? Optional.of(
                  "the keys use %s of the %s of memory available for them; delete keys or give the members more memory (docs/runbooks/more-memory.md) before writes are rejected"
                      .formatted(
                          ByteSize.format(space.keys().bytes()),
                          ByteSize.format(space.keys().bytesMax())))
              : Optional.empty();
        });
  }

  /// Names the spec fields to raise, with suggested values. The API server accepts a quota of at
  /// most half of the volume. Writes resume only below 80 % of the new quota, so the quota must
  /// grow by more than a quarter.
  private static String fieldsToRaise(ClusterView view) {
    long size = WantedSpace.volumeBytes(view);
    StoreSpec store = view.spec().store();
    String set = store == null ? null : store.quota();
    long quota = set == null ? WantedSpace.quotaBytes(view) : ByteSize.parse(set);
    long doubled = Math.min(size, Long.MAX_VALUE / 4) * 2;
    String larger = "spec.storage.size to " + formatQuantity(Math.ceilDiv(doubled, MEBIBYTE));
    if (set == null && quota < WantedSpace.QUOTA_BYTES_MAX) {
      return larger;
    }
    return quota / WARNED_FROM_PERCENT * USED_UP_PERCENT < size / 2
        ? "spec.store.quota to " + formatQuantity(Math.min(2 * quota, size / 2) / MEBIBYTE)
        : "%s and spec.store.quota to %s".formatted(larger, formatQuantity(doubled / 2 / MEBIBYTE));
  }

  private static String formatQuantity(long mebibytes) {
    return mebibytes > 0 && mebibytes % 1024 == 0
        ? mebibytes / 1024 + "Gi"
        : Math.max(1, mebibytes) + "Mi";
  }

  private static String describeGrowth(Space space) {
    return space
        .growthBytesPerHour()
        .map(bytes ->
            bytes > 0
                ? " and grows by %s per hour".formatted(ByteSize.format(bytes))
                : " and is not growing")
        .orElse("");
  }

  private static String describeUsage(Space space) {
    return "%s of the quota of %s"
        .formatted(
            ByteSize.format(space.usedBytes()), ByteSize.format(space.settings().quotaBytes()));
  }

  private static long dataPercent(Space space) {
    return new MemberReport.Part(space.usedBytes(), space.settings().quotaBytes()).percentUsed();
  }

  private static Optional<Space> space(ClusterView view) {
    return view.confirmedLeader().flatMap(leader -> leader.report().space());
  }
}
