package io.coxswain.operator.decision;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.Expansions;
import io.coxswain.operator.assess.MadeFrom;
import io.coxswain.operator.assess.OutOfReach;
import io.coxswain.operator.assess.Rollout;
import io.coxswain.operator.assess.TerminatingVolumes;
import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Volumes that can't become what the spec asks for: of another storage class, Terminating, larger than wanted, not expandable in place, or out of
/// reach of the nodes that `spec.pod` names. Their members copy the data to new ones, and meanwhile there is one member more: never fewer full copies than `replicas`.
public final class VolumeMigration {
  /// What the API server says of a storage class without `allowVolumeExpansion`.
  private static final String CANNOT_GROW = "must support resize";

  private VolumeMigration() {}

  /// The pods whose volumes have to be exchanged, the lowest ordinal first.
  public static List<String> pods(ClusterView view) {
    return view.names().pods(view.spec().wantedReplicas()).stream()
        .filter(pod -> TerminatingVolumes.has(view, pod) || isUnsuitable(view, pod))
        .toList();
  }

  private static boolean isUnsuitable(ClusterView view, String pod) {
    return Optional.ofNullable(view.volumes().get(view.names().volume(pod)))
        .filter(volume -> view.owns(volume) && volume.bound() && !volume.deleting())
        .filter(volume -> !suits(view, volume) || isLeftBehind(view, pod))
        .isPresent();
  }

  /// How many members there should be now: `replicas`, or one more until the last of them votes from its new volume.
  public static int wantedMembers(ClusterView view) {
    int replicas = view.spec().wantedReplicas();
    Map<String, MemberReport.Listed> members = view.membersByPod();
    if (replicas == 0 || members.isEmpty()) {
      return replicas;
    }
    boolean spare = members.containsKey(view.names().pod(replicas));
    List<String> wanted = view.names().pods(replicas);
    // A Terminating PVC needs the extra copy even while a size that is too small blocks the
    // migration.
    boolean terminating = wanted.stream().anyMatch(pod -> TerminatingVolumes.has(view, pod));
    return (spare && !vote(members, wanted)) || terminating || isDue(view)
        ? replicas + 1
        : replicas;
  }

  /// Whether all these pods have voting members.
  public static boolean vote(Map<String, MemberReport.Listed> members, List<String> pods) {
    return pods.stream()
        .allMatch(
            pod -> Optional.ofNullable(members.get(pod)).filter(m -> !m.learner()).isPresent());
  }

  /// Whether volumes are to be exchanged.
  public static boolean isDue(ClusterView view) {
    return !WantedSpace.isTooSmall(view) && !pods(view).isEmpty();
  }

  /// Whether a volume is what the spec asks for, or can become it. One that was made from this spec is, whatever a webhook has made of it: the
  /// next one would be no better.
  private static boolean suits(ClusterView view, VolumeView volume) {
    if (isNew(view, volume.madeFrom())) {
      return true;
    }
    Optional<String> wantedClass = Optional.ofNullable(view.spec().storage().storageClassName());
    long wanted = WantedSpace.volumeBytes(view);
    boolean ofAnotherClass =
        wantedClass.isPresent()
            && volume.storageClass().isPresent()
            && !wantedClass.equals(volume.storageClass());
    // Some storage gives more than was asked for, and some has not grown yet.
    boolean tooLarge = Math.min(volume.requestedBytes(), volume.capacityBytes()) > wanted;
    return !ofAnotherClass
        && !tooLarge
        && Expansions.failure(view, volume).isEmpty()
        && (volume.requestedBytes() >= wanted || !cannotGrow(view, volume));
  }

  /// Whether the changed spec keeps a pod away from all nodes that reach its volume. One that was made from the present spec has a node that is
  /// allowed, or had one when it came there.
  public static boolean isLeftBehind(ClusterView view, String pod) {
    boolean excluded =
        Optional.ofNullable(view.volumes().get(view.names().volume(pod)))
            .flatMap(VolumeView::place)
            .filter(place -> OutOfReach.excludes(view, place))
            .isPresent();
    return excluded
        && Rollout.of(view).outdated().stream().anyMatch(found -> found.name().equals(pod));
  }

  private static boolean cannotGrow(ClusterView view, VolumeView volume) {
    String size = view.spec().storage().size();
    boolean refused =
        Refusals.last(view, new Step.GrowVolume(volume, size))
            .filter(why -> why.contains(CANNOT_GROW))
            .isPresent();
    return refused
        || Optional.ofNullable(view.status().operation())
            .filter(operation -> operation.type() == OperationStatus.Type.MIGRATE_VOLUME)
            .filter(operation -> operation.member().equals(volume.pod()))
            .isPresent();
  }

  /// Whether a fingerprint, of a volume or of the StatefulSet that makes them, is that of the present spec.
  public static boolean isNew(ClusterView view, Optional<String> madeFrom) {
    return madeFrom.equals(Optional.of(MadeFrom.volumes(view.spec())));
  }

  /// Whether the StatefulSet would make other volumes than those that the spec asks for.
  public static boolean isOutdated(ClusterView view, StatefulSetView set) {
    boolean ofAnotherClass =
        !Objects.equals(set.storageClass().orElse(null), view.spec().storage().storageClassName());
    boolean tooLarge = set.volumeBytes() > WantedSpace.volumeBytes(view);
    return !isNew(view, set.volumesFrom()) && (ofAnotherClass || tooLarge || isDue(view));
  }
}
