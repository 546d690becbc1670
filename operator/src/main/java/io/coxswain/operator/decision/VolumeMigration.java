package io.coxswain.operator.decision;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.BootstrapSpecFingerprints;
import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.assess.rollout.Rollout;
import io.coxswain.operator.assess.volume.Expansions;
import io.coxswain.operator.assess.volume.InaccessibleVolumes;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Finds the volumes that must be replaced to match the spec. Such a volume has another storage
/// class, is Terminating, is too large, cannot be expanded in place, or is inaccessible from the
/// nodes that `spec.pod` allows.
///
/// The cluster has one extra member while the data is copied to new volumes, so there are never
/// fewer than `replicas` full copies.
public final class VolumeMigration {
  /// Part of the API server's error for a storage class without `allowVolumeExpansion`.
  private static final String CANNOT_GROW = "must support resize";

  private VolumeMigration() {}

  /// The pods whose volumes must be migrated, lowest ordinal first.
  public static List<String> podsToMigrate(ClusterView view) {
    return view.names().pods(view.spec().wantedReplicas()).stream()
        .filter(pod -> TerminatingVolumes.isUsedBy(view, pod) || hasUnsuitableVolume(view, pod))
        .toList();
  }

  private static boolean hasUnsuitableVolume(ClusterView view, String pod) {
    return Optional.ofNullable(view.volumes().get(view.names().volume(pod)))
        .filter(volume -> view.owns(volume) && volume.isBound() && !volume.isDeleting())
        .filter(volume -> !canMatchSpec(view, volume) || isOnExcludedNodes(view, pod))
        .isPresent();
  }

  /// The desired member count: `replicas`, plus one until every migrated member is a voter again.
  public static int desiredMemberCount(ClusterView view) {
    int replicas = view.spec().wantedReplicas();
    Map<String, MemberReport.Listed> members = view.membersByPod();
    if (replicas == 0 || members.isEmpty()) {
      return replicas;
    }
    boolean spare = members.containsKey(view.names().pod(replicas));
    List<String> wanted = view.names().pods(replicas);
    // A Terminating PVC needs the extra member even if the migration is blocked because
    // `spec.storage.size` is too small.
    boolean terminating = wanted.stream().anyMatch(pod -> TerminatingVolumes.isUsedBy(view, pod));
    return (spare && !areAllVoters(members, wanted)) || terminating || isDue(view)
        ? replicas + 1
        : replicas;
  }

  /// Whether all these pods have voting members.
  public static boolean areAllVoters(Map<String, MemberReport.Listed> members, List<String> pods) {
    return pods.stream()
        .allMatch(
            pod -> Optional.ofNullable(members.get(pod)).filter(m -> !m.learner()).isPresent());
  }

  /// Whether a volume must be migrated and the requested size is large enough for it.
  public static boolean isDue(ClusterView view) {
    return !WantedSpace.isSpecSizeTooSmall(view) && !podsToMigrate(view).isEmpty();
  }

  /// Whether a volume matches the spec or can be expanded to match. A volume created from the
  /// current spec always matches, even if a webhook changed it, because its replacement would be
  /// changed too.
  private static boolean canMatchSpec(ClusterView view, VolumeView volume) {
    if (isFromCurrentSpec(view, volume.madeFrom())) {
      return true;
    }
    Optional<String> wantedClass = Optional.ofNullable(view.spec().storage().storageClassName());
    long wanted = WantedSpace.volumeBytes(view);
    boolean ofAnotherClass =
        wantedClass.isPresent()
            && volume.storageClass().isPresent()
            && !wantedClass.equals(volume.storageClass());
    // Compare the smaller of the request and the capacity. The capacity may have been rounded up by
    // the provisioner, and the request may belong to an expansion that is still pending.
    boolean tooLarge = Math.min(volume.requestedBytes(), volume.capacityBytes()) > wanted;
    return !ofAnotherClass
        && !tooLarge
        && Expansions.failureReason(view, volume).isEmpty()
        && (volume.requestedBytes() >= wanted || !cannotGrow(view, volume));
  }

  /// Whether a spec change excludes every node that can access a pod's volume. Only outdated pods
  /// count, because an up-to-date pod's node was allowed when the pod was scheduled.
  public static boolean isOnExcludedNodes(ClusterView view, String pod) {
    boolean excluded =
        Optional.ofNullable(view.volumes().get(view.names().volume(pod)))
            .flatMap(VolumeView::place)
            .filter(place -> InaccessibleVolumes.isExcludedBySpec(view, place))
            .isPresent();
    return excluded
        && Rollout.of(view).outdated().stream().anyMatch(found -> found.name().equals(pod));
  }

  private static boolean cannotGrow(ClusterView view, VolumeView volume) {
    String size = view.spec().storage().size();
    boolean refused =
        Refusals.lastReason(view, new Step.GrowVolume(volume, size))
            .filter(why -> why.contains(CANNOT_GROW))
            .isPresent();
    return refused
        || Optional.ofNullable(view.status().operation())
            .filter(operation -> operation.type() == OperationStatus.Type.MIGRATE_VOLUME)
            .filter(operation -> operation.member().equals(volume.pod()))
            .isPresent();
  }

  /// Whether the storage fingerprint of a PVC or StatefulSet matches the current spec.
  public static boolean isFromCurrentSpec(ClusterView view, Optional<String> specFingerprint) {
    return specFingerprint.equals(
        Optional.of(BootstrapSpecFingerprints.storageFingerprint(view.spec())));
  }

  /// Whether the StatefulSet's PVC template would create volumes that do not match the spec.
  public static boolean hasOutdatedPvcTemplate(ClusterView view, StatefulSetView set) {
    boolean ofAnotherClass =
        !Objects.equals(set.storageClass().orElse(null), view.spec().storage().storageClassName());
    boolean tooLarge = set.volumeBytes() > WantedSpace.volumeBytes(view);
    return !isFromCurrentSpec(view, set.volumesFrom())
        && (ofAnotherClass || tooLarge || isDue(view));
  }
}
