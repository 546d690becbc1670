package io.coxswain.operator.model;

import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeView;
import io.coxswain.operator.view.VolumeViewBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The storage provider's expansion of volumes.
public final class ModelResizer {
  private static final Duration SLOW = Duration.ofSeconds(40);

  /// How the provider responds to a request for a larger volume.
  public enum Mode {
    AT_ONCE,
    SLOWLY,
    /// The file system grows only when a new pod mounts it.
    OFFLINE,
    /// The request is ignored.
    NEVER,
    /// The size is rejected as infeasible.
    REJECTS
  }

  public Mode mode = Mode.AT_ONCE;

  private final ModelCluster cluster;

  /// The UID of the pod that had each PVC mounted when its block device grew, by the UID of the PVC.
  private final Map<String, String> mountedBy = new HashMap<>();

  ModelResizer(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// Works on every PVC that requests more than it has.
  void work() {
    List.copyOf(cluster.volumes.values()).stream()
        .filter(volume -> volume.isBound() && volume.capacityBytes() < volume.requestedBytes())
        .forEach(volume -> cluster.disks.change(volume, changed -> work(volume, changed)));
  }

  private void work(VolumeView volume, VolumeViewBuilder changed) {
    VolumeExpansion before = volume.expansion();
    Optional<String> pod = Optional.ofNullable(cluster.pods.get(volume.pod())).map(ModelPod::uid);
    boolean done =
        switch (mode) {
          case AT_ONCE -> true;
          case SLOWLY ->
              before.requestedAt().filter(at -> cluster.now().isBefore(at.plus(SLOW))).isEmpty();
          case OFFLINE ->
              pod.filter(uid -> !mountedBy.computeIfAbsent(volume.uid(), _ -> uid).equals(uid))
                  .isPresent();
          case NEVER, REJECTS -> false;
        };
    if (done) {
      changed.capacityBytes(volume.requestedBytes());
      mountedBy.remove(volume.uid());
    }
    boolean rejected = mode == Mode.REJECTS;
    changed.expansion(
        new VolumeExpansion(
            before.requestedAt(),
            before.podUid(),
            mode == Mode.OFFLINE && !done
                ? before.fileSystemPendingSince().or(() -> Optional.of(cluster.now()))
                : Optional.empty(),
            rejected,
            rejected ? Optional.of("the disk type does not support this size") : Optional.empty()));
  }
}
