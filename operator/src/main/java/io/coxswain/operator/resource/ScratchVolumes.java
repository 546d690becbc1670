package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.ScratchSpec;
import io.coxswain.crd.v1alpha1.StorageSpec;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EphemeralVolumeSource;
import io.fabric8.kubernetes.api.model.EphemeralVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The volume for the working files of the backup agent and of a restore.
final class ScratchVolumes {
  static final String NAME = "scratch";

  private static final String SAFE_TO_EVICT =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  private ScratchVolumes() {}

  /// An `emptyDir` unless the spec asks for a PVC, which a cluster with static volumes could not get.
  static Volume of(ClusterView view) {
    VolumeBuilder volume = new VolumeBuilder().withName(NAME);
    return Optional.ofNullable(view.spec().backup())
        .map(BackupSpec::scratch)
        .map(scratch -> volume.withEphemeral(claim(scratch, view.spec().storage())))
        .orElseGet(() -> volume.withEmptyDir(new EmptyDirVolumeSource()))
        .build();
  }

  private static EphemeralVolumeSource claim(ScratchSpec scratch, StorageSpec members) {
    return new EphemeralVolumeSourceBuilder()
        .withNewVolumeClaimTemplate()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withStorageClassName(
            Optional.ofNullable(scratch.storageClassName()).orElse(members.storageClassName()))
        .withNewResources()
        .withRequests(Map.of("storage", new Quantity(scratch.size())))
        .endResources()
        .endSpec()
        .endVolumeClaimTemplate()
        .build();
  }

  /// The annotation that lets the cluster autoscaler evict a pod with these volumes, if it needs one.
  static Map<String, String> evictable(List<Volume> volumes) {
    return volumes.stream().anyMatch(volume -> volume.getEmptyDir() != null)
        ? Map.of(SAFE_TO_EVICT, NAME)
        : Map.of();
  }
}
