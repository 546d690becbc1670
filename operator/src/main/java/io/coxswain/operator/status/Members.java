package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.MemberStatusBuilder;
import io.coxswain.operator.assess.volume.RecreatedVolumes;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Computes `status.members`, with one entry for each member or pod. While the member list is
/// unknown, each entry keeps its last known ID and role.
final class Members {
  /// The CRD's limits. The API server would reject the whole status if they were exceeded.
  private static final int LAST_ERROR_CHARACTERS_MAX = 512;

  private static final int MEMBERS_MAX = 16;

  private Members() {}

  static List<MemberStatus> of(ClusterView view) {
    Map<String, MemberReport.Listed> listed = view.membersByPod();
    SortedSet<String> names =
        new TreeSet<>(
            Comparator.comparing((String pod) -> view.names().ordinal(pod).orElseThrow()));
    names.addAll(view.pods().keySet());
    names.addAll(listed.keySet());
    if (view.membership().isEmpty()) {
      // Keep the known members even if their pods were deleted.
      previousStatus(view)
          .filter(member -> member.memberId() != null)
          .forEach(member -> names.add(member.name()));
    }
    // Truncate to the CRD's limit, which a manually scaled StatefulSet can exceed.
    return names.stream().limit(MEMBERS_MAX).map(name -> member(view, name)).toList();
  }

  private static MemberStatus member(ClusterView view, String name) {
    Optional<PodView> pod = Optional.ofNullable(view.pods().get(name));
    Optional<MemberReport.Listed> listed = Optional.ofNullable(view.membersByPod().get(name));
    Optional<MemberStatus> before = previousStatus(view, name);
    boolean known = view.membership().isPresent();
    Optional<String> id =
        known
            ? listed.map(member -> member.memberId().toString())
            : before.map(MemberStatus::memberId);
    Optional<MemberStatus.Role> role =
        known
            ? listed.map(member -> role(view, member.memberId(), member.learner()))
            : before.map(MemberStatus::role).map(Members::demoteLeader);
    MemberStatus.Phase phase = phase(pod);
    Optional<String> version =
        view.report(name).map(MemberReport::version).or(() -> before.map(MemberStatus::version));
    return MemberStatusBuilder.builder()
        .name(name)
        .memberId(id.orElse(null))
        .podUid(pod.map(PodView::uid).orElse(null))
        .node(pod.flatMap(PodView::node).orElse(null))
        .zone(
            pod.flatMap(PodView::node)
                .map(node -> view.nodes().get(node))
                .flatMap(NodeView::zone)
                .orElse(null))
        .role(role.orElse(null))
        .phase(phase)
        .version(version.orElse(null))
        .restarts(pod.map(PodView::restarts).orElse(null))
        .lastError(pod.flatMap(PodView::lastError).map(Members::truncate).orElse(null))
        .since(
            before
                .filter(member -> member.phase() == phase)
                .map(MemberStatus::since)
                .orElseGet(() -> Operations.timestamp(view.now())))
        .volumeUid(
            id.flatMap(member -> RecreatedVolumes.dataVolumeUid(view, name, member)).orElse(null))
        .build();
  }

  private static MemberStatus.Role role(ClusterView view, MemberId id, boolean learner) {
    if (learner) {
      return MemberStatus.Role.LEARNER;
    }
    boolean leads =
        view.confirmedLeader().filter(leader -> leader.report().memberId().equals(id)).isPresent();
    return leads ? MemberStatus.Role.LEADER : MemberStatus.Role.VOTER;
  }

  private static MemberStatus.Role demoteLeader(MemberStatus.Role role) {
    return role == MemberStatus.Role.LEADER ? MemberStatus.Role.VOTER : role;
  }

  private static MemberStatus.Phase phase(Optional<PodView> pod) {
    if (pod.isEmpty()) {
      return MemberStatus.Phase.PENDING;
    }
    if (pod.get().deleting()) {
      return MemberStatus.Phase.LEAVING;
    }
    if (pod.get().ready()) {
      return MemberStatus.Phase.RUNNING;
    }
    if (pod.get().running()) {
      return MemberStatus.Phase.STARTING;
    }
    return pod.get().restarts() > 0 || pod.get().lastError().isPresent()
        ? MemberStatus.Phase.FAILING
        : MemberStatus.Phase.PENDING;
  }

  private static Optional<MemberStatus> previousStatus(ClusterView view, String name) {
    return previousStatus(view).filter(member -> member.name().equals(name)).findFirst();
  }

  private static Stream<MemberStatus> previousStatus(ClusterView view) {
    return Optional.ofNullable(view.status().members()).orElse(List.of()).stream();
  }

  private static String truncate(String text) {
    return text.length() <= LAST_ERROR_CHARACTERS_MAX
        ? text
        : text.substring(0, LAST_ERROR_CHARACTERS_MAX);
  }
}
