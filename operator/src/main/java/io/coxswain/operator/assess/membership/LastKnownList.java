package io.coxswain.operator.assess.membership;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SiteUrls;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The last known member list, for use while there is no confirmed leader. It comes from the
/// status, or from the PVCs if the status was lost or the StoreCluster was recreated.
public final class LastKnownList {
  private LastKnownList() {}

  /// The pods of all members that had an ID; empty if none is known.
  public static List<String> podNames(ClusterView view) {
    List<String> listed =
        Optional.ofNullable(view.status().members()).orElse(List.of()).stream()
            .filter(member -> member.memberId() != null)
            .map(MemberStatus::name)
            .toList();
    // Do not fall back to the PVCs if the status lists the members of all sites. An empty list can
    // then be correct, because a site may have no members.
    return listed.isEmpty() && SiteUrls.recordedMembers(view).isEmpty()
        ? podNamesFromVolumes(view)
        : listed;
  }

  /// Whether the pod is in the current member list, or in the last known list if the current one is
  /// unavailable.
  public static boolean hasMember(ClusterView view, String pod) {
    return view.membership().isPresent()
        ? view.membersByPod().containsKey(pod)
        : podNames(view).contains(pod);
  }

  /// The ID of a pod's member when the operator last saw the member list; 0 if it is unknown.
  public static MemberId memberId(ClusterView view, String pod) {
    return Optional.ofNullable(view.status().members()).orElse(List.of()).stream()
        .filter(member -> member.name().equals(pod))
        .flatMap(member -> Stream.ofNullable(member.memberId()))
        .filter(id -> id.matches("[0-9a-f]{1,16}"))
        .map(MemberId::parse)
        .findFirst()
        .orElse(new MemberId(0));
  }

  /// Whether a pod's member was a learner when the operator last saw the member list.
  public static boolean isLearner(ClusterView view, String pod) {
    return Optional.ofNullable(view.status().members()).orElse(List.of()).stream()
        .anyMatch(
            member -> member.name().equals(pod) && member.role() == MemberStatus.Role.LEARNER);
  }

  /// Derives the members' pod names from the PVCs. A member ID on any PVC proves that a cluster
  /// existed. In that case every PVC that may hold data counts as a member's, because some PVCs may
  /// not be annotated yet and starting an extra pod is harmless.
  private static List<String> podNamesFromVolumes(ClusterView view) {
    List<VolumeView> ours =
        view.volumes().values().stream()
            .filter(volume -> view.owns(volume) && volume.mayHoldData())
            .toList();
    return ours.stream().anyMatch(volume -> volume.memberId().isPresent())
        ? ours.stream().map(VolumeView::pod).toList()
        : List.of();
  }

  /// The highest ordinal of the last known members plus one; 0 if none is known.
  public static int replicasNeeded(ClusterView view) {
    return view.names().replicasToInclude(podNames(view));
  }
}
