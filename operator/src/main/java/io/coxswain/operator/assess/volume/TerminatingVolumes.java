package io.coxswain.operator.assess.volume;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// PVCs that were deleted while a member's pod uses them. Kubernetes keeps such a PVC only until the pod is gone, so a restart destroys the
/// member's data.
public final class TerminatingVolumes {
  /// How long after a PVC's deletion the operator expects its pod to be deleted too. Users discard
  /// a volume by deleting the PVC and then the pod, and the operator must not add a member in
  /// between.
  private static final Duration POD_MAY_FOLLOW = Duration.ofSeconds(15);

  private TerminatingVolumes() {}

  /// The Terminating PVCs of members, in the order of their names.
  public static List<VolumeView> all(ClusterView view) {
    return view.volumes().values().stream()
        .filter(volume -> isTerminatingMemberVolume(view, volume))
        .toList();
  }

  /// Whether the member of a pod runs on a Terminating PVC.
  public static boolean isUsedBy(ClusterView view, String pod) {
    VolumeView volume = view.volumes().get(view.names().volume(pod));
    return volume != null && isTerminatingMemberVolume(view, volume);
  }

  /// Whether a PVC was deleted so recently that its pod may be deleted next.
  public static boolean wasAnyDeletedRecently(ClusterView view) {
    return all(view).stream()
        .flatMap(volume -> volume.deletedAt().stream())
        .anyMatch(deleted -> view.now().isBefore(deleted.plus(POD_MAY_FOLLOW)));
  }

  /// Whether stopping a pod would destroy a copy of the data that the cluster still needs.
  public static boolean holdsNeededCopy(ClusterView view, String pod) {
    return isUsedBy(view, pod) && view.hasFormed() && !isDispensable(view, pod);
  }

  /// The first pod for which [#holdsNeededCopy] is true; empty if there is none.
  public static Optional<String> firstWithNeededCopy(ClusterView view) {
    return all(view).stream()
        .map(VolumeView::pod)
        .filter(pod -> holdsNeededCopy(view, pod))
        .findFirst();
  }

  /// Whether the pod's member is a healthy voter, and all other voters are on Terminating PVCs.
  public static boolean holdsOnlySafeCopy(ClusterView view, String pod) {
    List<MemberReport.Listed> sound =
        view.membersByPod().entrySet().stream()
            .filter(member -> !member.getValue().learner() && !isUsedBy(view, member.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    return sound.size() == 1
        && healthyRemoteVoterCount(view) == 0
        && sound.getFirst().equals(view.membersByPod().get(pod))
        && Health.of(view)
            .filter(health -> health.healthy().contains(sound.getFirst().memberId()))
            .isPresent();
  }

  /// The reason why an operation must not stop all members; empty if no member has needed data on a
  /// Terminating PVC.
  public static Optional<String> reasonNotToStopAll(ClusterView view) {
    return firstWithNeededCopy(view).map(pod -> describeDataLoss(view, pod));
  }

  /// A message that says that stopping the pod would destroy its data.
  public static String describeDataLoss(ClusterView view, String pod) {
    return "PVC %s is Terminating, so stopping %s would destroy its data"
        .formatted(view.names().volume(pod), pod);
  }

  /// Whether a PVC is being deleted while a member's pod uses it. The PVC's labels are ignored,
  /// because it holds the member's data regardless of its owner.
  private static boolean isTerminatingMemberVolume(ClusterView view, VolumeView volume) {
    return volume.isDeleting()
        && volume.isBound()
        && isInUse(view, volume.pod())
        && LastKnownList.hasMember(view, volume.pod());
  }

  private static boolean isInUse(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod)).filter(found -> !found.deleting()).isPresent();
  }

  private static boolean isDispensable(ClusterView view, String pod) {
    return Health.of(view)
        .map(health -> isUnhealthyWithQuorumIntact(view, health, pod))
        .orElseGet(() -> isAbandonedByRecovery(view, pod));
  }

  /// Whether a member is unhealthy while a healthy quorum runs on intact PVCs. Such a member may be
  /// restarted although its PVC is Terminating. A restart may be the only fix, and its data cannot
  /// be migrated instead, because a migration waits until all members are healthy and ready. An
  /// isolated member is never ready, so it counts as unhealthy even if its peers reach it.
  private static boolean isUnhealthyWithQuorumIntact(ClusterView view, Health health, String pod) {
    Set<String> healthy =
        view.membersByPod().entrySet().stream()
            .filter(member -> health.healthy().contains(member.getValue().memberId()))
            .map(Map.Entry::getKey)
            .filter(member -> !Origins.isIsolated(view, member))
            .collect(Collectors.toSet());
    int safe = (int) healthy.stream().filter(other -> !isUsedBy(view, other)).count();
    return !healthy.contains(pod)
        && QuorumMath.canCommit(health.voterCount(), safe + healthyRemoteVoterCount(view));
  }

  /// The number of healthy voters in other sites. Their data counts as safe, because the operators
  /// of those sites protect their own PVCs.
  private static int healthyRemoteVoterCount(ClusterView view) {
    return view.site()
        .flatMap(_ -> Health.of(view))
        .map(health -> health.healthyNonLocalCount(view))
        .orElse(0);
  }

  /// Whether a quorum recovery may discard this running pod's data. A recovery must stop all
  /// members but the survivor, and keeps only the survivor's data. A pod that has already stopped
  /// keeps its data, in case the survivor does not start. The result is false if the survivor is a
  /// learner, which may not have received the data yet.
  private static boolean isAbandonedByRecovery(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod)).filter(PodView::running).isPresent()
        && view.status()
            .openRecovery()
            .map(RecoveryStatus::survivor)
            .filter(survivor -> !survivor.equals(pod) && !isUsedBy(view, survivor))
            .filter(survivor -> !LastKnownList.isLearner(view, survivor))
            .isPresent();
  }
}
