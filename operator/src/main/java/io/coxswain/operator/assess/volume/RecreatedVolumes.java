package io.coxswain.operator.assess.volume;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Optional;

/// Detects PVCs that were deleted and then recreated by the StatefulSet under the same name. The
/// status records the UID of the PVC that holds each member's data, because a pod restart erases
/// all other evidence of the deletion.
public final class RecreatedVolumes {
  private RecreatedVolumes() {}

  /// The UID of the PVC that holds the data of a pod's member, for `status.members[].volumeUid`. A
  /// recorded UID is replaced only if the member has not started yet, or if it responds while
  /// running on another PVC, such as a PVC restored from a VolumeSnapshot.
  public static Optional<String> dataVolumeUid(ClusterView view, String pod, String memberId) {
    boolean responds =
        view.report(pod)
            .filter(report -> report.memberId().toString().equals(memberId))
            .isPresent();
    boolean unstarted =
        Optional.ofNullable(view.membersByPod().get(pod))
            .filter(member -> !member.hasStarted())
            .isPresent();
    return recordedMember(view, pod)
        .filter(member -> memberId.equals(member.memberId()) && !responds && !unstarted)
        .map(MemberStatus::volumeUid)
        .or(() -> currentVolume(view, pod).map(VolumeView::uid));
  }

  /// Whether a pod's PVC was recreated and holds no data. The result is false if the member exited
  /// with an error other than missing data, because it may have found data on the PVC.
  public static boolean isRecreatedAndEmpty(ClusterView view, String pod) {
    Optional<String> data =
        recordedMember(view, pod)
            .map(MemberStatus::memberId)
            .flatMap(id -> dataVolumeUid(view, pod, id));
    boolean recreated =
        currentVolume(view, pod)
            .filter(volume ->
                volume.memberId().isEmpty() && data.isPresent() && !data.get().equals(volume.uid()))
            .isPresent();
    return recreated
        && Optional.ofNullable(view.pods().get(pod))
            .filter(found -> found.lastError().isPresent() && !LostData.reportsEmptyVolume(found))
            .isEmpty();
  }

  private static Optional<MemberStatus> recordedMember(ClusterView view, String pod) {
    return Optional.ofNullable(view.status().members()).orElse(List.of()).stream()
        .filter(member -> member.name().equals(pod))
        .findFirst();
  }

  private static Optional<VolumeView> currentVolume(ClusterView view, String pod) {
    return Optional.ofNullable(view.volumes().get(view.names().volume(pod))).filter(view::owns);
  }
}
