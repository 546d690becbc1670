package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SiteUrls;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What is remembered of the member list, for the time when nobody can be asked: by status, or, where that was lost or belongs to a new
/// StoreCluster, by the volumes.
public final class LastKnownList {
  private LastKnownList() {}

  /// The pods of all members that had an id; empty: nothing is remembered.
  public static List<String> names(ClusterView view) {
    List<String> listed =
        Optional.ofNullable(view.status().members()).orElse(List.of()).stream()
            .filter(member -> member.memberId() != null)
            .map(MemberStatus::name)
            .toList();
    // A site can be known to have no members.
    return listed.isEmpty() && SiteUrls.remembered(view).isEmpty() ? withVolumes(view) : listed;
  }

  /// Whether a pod has a member, by the current member list if there is one.
  public static boolean hasMember(ClusterView view, String pod) {
    return view.membership().isPresent()
        ? view.membersByPod().containsKey(pod)
        : names(view).contains(pod);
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

  /// A mark on one proves that there was a cluster; others may not have got theirs yet, and a pod too many does no harm.
  private static List<String> withVolumes(ClusterView view) {
    List<VolumeView> ours =
        view.volumes().values().stream()
            .filter(volume -> view.owns(volume) && volume.mayHoldData())
            .toList();
    return ours.stream().anyMatch(volume -> volume.memberId().isPresent())
        ? ours.stream().map(VolumeView::pod).toList()
        : List.of();
  }

  /// One more than the highest ordinal among them; 0: nothing is remembered.
  public static int pods(ClusterView view) {
    return view.names().podsWith(names(view));
  }
}
