package io.coxswain.operator.assess.volume;

import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The state of volumes that are smaller than `spec.storage.size` although their PVCs request at least that much.
public final class Expansions {
  /// How long to wait for an online file system expansion. The kubelet expands a mounted file
  /// system within two minutes, if the driver supports that.
  private static final Duration ONLINE_MAX = Duration.ofMinutes(3);

  /// The timeout of an expansion. After this time, migrating to a new volume is faster than
  /// waiting.
  private static final Duration EXPANSION_MAX = Duration.ofMinutes(30);

  private Expansions() {}

  /// Whether an expansion was requested, is still needed, and has not completed.
  public static boolean isPending(ClusterView view, VolumeView volume) {
    long wanted = WantedSpace.volumeBytes(view);
    return volume.isBound() && volume.capacityBytes() < wanted && wanted <= volume.requestedBytes();
  }

  /// Whether the storage provider has granted the size in the spec, at least for the block device.
  public static boolean isGranted(ClusterView view, VolumeView volume) {
    return volume.isBound()
        && volume.requestedBytes() == WantedSpace.volumeBytes(view)
        && (!isPending(view, volume) || volume.expansion().fileSystemPendingSince().isPresent());
  }

  /// The pod that must be recreated for the file system to grow. Only the pod that ran at the time of the request qualifies, so each
  /// expansion restarts a member at most once.
  public static Optional<PodView> podToRestart(ClusterView view, VolumeView volume) {
    return podAtRequestTime(view, volume)
        .filter(_ ->
            isPending(view, volume)
                && hasElapsed(view, volume.expansion().fileSystemPendingSince(), ONLINE_MAX));
  }

  /// Why the volume will not get the size in the spec; empty if it has that size or still may get it.
  public static Optional<String> failureReason(ClusterView view, VolumeView volume) {
    if (!isPending(view, volume)) {
      return Optional.empty();
    }
    VolumeExpansion expansion = volume.expansion();
    if (volume.requestedBytes() > WantedSpace.volumeBytes(view)) {
      return Optional.of(
          "its earlier request for %s was never granted"
              .formatted(ByteSize.format(volume.requestedBytes())));
    }
    if (expansion.infeasible()) {
      return Optional.of("the storage provider rejected the size");
    }
    return hasElapsed(view, expansion.requestedAt(), EXPANSION_MAX) && !awaitsRestart(view, volume)
        ? Optional.of("it did not grow within %d minutes".formatted(EXPANSION_MAX.toMinutes()))
        : Optional.empty();
  }

  /// Whether the file system expansion waits for a pod restart. The timeout does not apply then:
  /// the restart may wait for a maintenance window, and the new pod needs time to mount the volume.
  private static boolean awaitsRestart(ClusterView view, VolumeView volume) {
    return volume.expansion().fileSystemPendingSince().isPresent()
        && (podAtRequestTime(view, volume).isPresent() || !view.isReady(volume.pod()));
  }

  private static Optional<PodView> podAtRequestTime(ClusterView view, VolumeView volume) {
    return Optional.ofNullable(view.pods().get(volume.pod()))
        .filter(
            pod -> !pod.deleting() && volume.expansion().podUid().equals(Optional.of(pod.uid())));
  }

  private static boolean hasElapsed(ClusterView view, Optional<Instant> since, Duration time) {
    return since.filter(start -> !view.now().isBefore(start.plus(time))).isPresent();
  }
}
