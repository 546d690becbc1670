package io.coxswain.operator.assess;

import io.coxswain.api.site.OwnerSettings;
import io.coxswain.crd.v1alpha1.CompactionSpec;
import io.coxswain.crd.v1alpha1.StoreSpec;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// The volume size, the quota and the compaction that the spec asks for.
public final class WantedSpace {
  /// The default quota, as a percentage of the volume size (capped at 8 GiB). The WAL, snapshots
  /// and compaction need the rest of the volume.
  private static final int QUOTA_PERCENT = 40;

  public static final long QUOTA_BYTES_MAX = 8L << 30;

  /// The quota usage at which a warning is raised. A spec change must not push a cluster above it.
  private static final int FULL_FROM_PERCENT = 80;

  private static final Duration RETENTION = Duration.ofMinutes(5);

  private WantedSpace() {}

  /// `spec.storage.size` in bytes.
  public static long volumeBytes(ClusterView view) {
    return ByteSize.parse(view.spec().storage().size());
  }

  /// The quota and history retention that every member should have.
  public static SpaceSettings of(ClusterView view) {
    return new SpaceSettings(quotaBytes(view), Optional.of(retention(view)));
  }

  /// The quota that fits the smallest member volume at its current capacity, ignoring pending
  /// expansions. If the data is too large for that quota, the current quota stays, because a single
  /// small volume must not stop the writes of all members.
  public static long quotaBytes(ClusterView view) {
    long wanted = plannedVolumeBytes(view);
    long fitting =
        quotaBytes(
            view,
            volumes(view).stream().mapToLong(VolumeView::capacityBytes).reduce(wanted, Math::min));
    long inForce = maxAcrossMembers(view, space -> space.settings().quotaBytes());
    // If the data nearly fills the fitting quota, keep the current quota, up to a ceiling. Only an
    // explicit quota or a small `spec.storage.size` sets a ceiling below the data size.
    long ceiling = Math.min(explicitQuota(view).orElse(Long.MAX_VALUE), wanted / 2);
    return isNearlyFull(view, fitting) ? Math.max(fitting, Math.min(inForce, ceiling)) : fitting;
  }

  /// The quota in a member's flags, which applies from the member's start until the operator sets
  /// the exact quota. It is at least the quota for `spec.storage.size`, even if the volumes are
  /// still smaller, because the pod template stays in use after they have expanded.
  public static long startupQuotaBytes(ClusterView view) {
    return Math.max(quotaBytes(view), quotaBytes(view, volumeBytes(view)));
  }

  /// The quota derived only from the spec, so that it does not vary with the members' responses.
  public static long specQuotaBytes(ClusterView view) {
    return quotaBytes(specQuota(view), volumeBytes(view));
  }

  private static long plannedVolumeBytes(ClusterView view) {
    return isSpecSizeTooSmall(view) ? Long.MAX_VALUE : volumeBytes(view);
  }

  /// Whether the spec shrinks the volumes so far that the data would nearly fill the resulting
  /// quota.
  public static boolean isSpecSizeTooSmall(ClusterView view) {
    long wanted = volumeBytes(view);
    return volumes(view).stream()
            .anyMatch(volume -> Math.min(volume.requestedBytes(), volume.capacityBytes()) > wanted)
        && isNearlyFull(view, quotaBytes(view, wanted));
  }

  private static boolean isNearlyFull(ClusterView view, long quota) {
    return maxAcrossMembers(view, MemberReport.Space::usedBytes) > quota / 100 * FULL_FROM_PERCENT;
  }

  private static long maxAcrossMembers(
      ClusterView view, ToLongFunction<MemberReport.Space> figure) {
    return view.answers().values().stream()
        .flatMap(answer -> answer.response().flatMap(MemberReport::space).stream())
        .mapToLong(figure)
        .max()
        .orElse(0);
  }

  /// The members' bound PVCs. Retained PVCs of removed members are excluded, because they never
  /// grow.
  private static List<VolumeView> volumes(ClusterView view) {
    List<String> wanted = view.names().pods(view.spec().wantedReplicas());
    return view.volumes().values().stream()
        .filter(found -> view.owns(found) && found.isBound())
        .filter(found -> wanted.contains(found.pod()) || view.pods().containsKey(found.pod()))
        .toList();
  }

  private static long quotaBytes(ClusterView view, long volume) {
    return quotaBytes(explicitQuota(view), volume);
  }

  private static long quotaBytes(Optional<Long> explicit, long volume) {
    return explicit
        .map(quota -> Math.min(quota, volume / 2))
        .orElseGet(() -> Math.min(QUOTA_BYTES_MAX, volume / 100 * QUOTA_PERCENT));
  }

  private static Optional<Long> explicitQuota(ClusterView view) {
    return SiteOwner.inheritedSettings(view)
        .map(OwnerSettings::getQuotaBytes)
        .or(() -> specQuota(view));
  }

  private static Optional<Long> specQuota(ClusterView view) {
    return Optional.ofNullable(view.spec().store()).map(StoreSpec::quota).map(ByteSize::parse);
  }

  /// How long old revisions are kept. Zero disables automatic compaction.
  public static Duration retention(ClusterView view) {
    Optional<OwnerSettings> inherited = SiteOwner.inheritedSettings(view);
    if (inherited.isPresent()) {
      return Duration.ofMillis(inherited.get().getRetentionMillis());
    }
    return Durations.of(
        Optional.ofNullable(view.spec().store())
            .map(StoreSpec::compaction)
            .map(CompactionSpec::retention)
            .orElse(null),
        RETENTION);
  }
}
