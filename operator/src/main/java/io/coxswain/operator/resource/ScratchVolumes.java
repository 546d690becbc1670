package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.ScratchSpec;
import io.coxswain.crd.v1alpha1.StorageSpec;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EphemeralVolumeSource;
import io.fabric8.kubernetes.api.model.EphemeralVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.Map;
import java.util.Optional;

/// Makes `/tmp` writable without an `emptyDir`, which would make `kubectl drain` require
/// `--delete-emptydir-data`. The backup agent and restore pods keep their working files in `/tmp`,
/// and `jcmd` reaches a JVM through a socket there.
public final class ScratchVolumes {
  static final String PATH = "/tmp";

  /// The argument that distinguishes Coxswain's container from sidecars that a webhook adds.
  private static final String FLAG = "--scratch=" + PATH;

  private static final String NAME = "scratch";
  private static final String SAFE_TO_EVICT =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  private ScratchVolumes() {}

  /// Mounts the PVC's `tmp` directory at `/tmp`, for a pod that needs no scratch volume.
  static VolumeMount tmpMountOn(String volume) {
    return new VolumeMountBuilder().withName(volume).withMountPath(PATH).withSubPath("tmp").build();
  }

  /// Gives a pod space for working files at `/tmp`: the volume of `spec.backup.scratch`, or else
  /// the container's writable layer. The image's other directories belong to root, so the process
  /// can write only to `/tmp`.
  static void addScratchSpace(ClusterView view, PodSpecBuilder pod, ContainerBuilder container) {
    Optional<ScratchSpec> scratch =
        Optional.ofNullable(view.spec().backup()).map(BackupSpec::scratch);
    if (scratch.isEmpty()) {
      container.editSecurityContext().withReadOnlyRootFilesystem(false).endSecurityContext();
      return;
    }
    pod.addToVolumes(
        volume().withEphemeral(ephemeralVolume(scratch.get(), view.spec().storage())).build());
    container.addToVolumeMounts(mount());
  }

  /// Whether the pod keeps working files in its container's writable layer.
  public static boolean usesWritableLayer(PodSpec pod) {
    return pod.getContainers().stream()
        .filter(container -> container.getArgs().contains(FLAG))
        .map(Container::getSecurityContext)
        .anyMatch(context ->
            context == null || !Boolean.TRUE.equals(context.getReadOnlyRootFilesystem()));
  }

  /// Returns a copy of the pod template with a read-only root file system and an `emptyDir` at
  /// `/tmp`. The `emptyDir` is marked as safe to evict for the cluster autoscaler.
  public static PodTemplateSpec withEmptyDir(PodTemplateSpec pod) {
    return pod.edit()
        .editMetadata()
        .addToAnnotations(SAFE_TO_EVICT, safeToEvictVolumes(pod))
        .endMetadata()
        .editSpec()
        .addToVolumes(volume().withEmptyDir(new EmptyDirVolumeSource()).build())
        .editFirstContainer()
        .addToVolumeMounts(mount())
        .editSecurityContext()
        .withReadOnlyRootFilesystem(true)
        .endSecurityContext()
        .endContainer()
        .endSpec()
        .build();
  }

  /// The value of the autoscaler's safe-to-evict annotation with the scratch volume added. The
  /// existing value is kept, because users list their sidecars' volumes in it.
  private static String safeToEvictVolumes(PodTemplateSpec pod) {
    String users = pod.getMetadata().getAnnotations().get(SAFE_TO_EVICT);
    return users == null ? NAME : users + "," + NAME;
  }

  private static VolumeBuilder volume() {
    return new VolumeBuilder().withName(NAME);
  }

  private static VolumeMount mount() {
    return new VolumeMountBuilder().withName(NAME).withMountPath(PATH).build();
  }

  private static EphemeralVolumeSource ephemeralVolume(ScratchSpec scratch, StorageSpec members) {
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
}
