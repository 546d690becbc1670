package io.coxswain.operator.decision;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.Map;
import java.util.Optional;

/// A view, plus derived facts that several rules need and that are computed once.
///
/// @param view the observed state
/// @param settings the operator's settings
/// @param health the health of the voters; empty if unknown
/// @param members the listed members by pod; empty if the list is unknown
/// @param wantedMembers the desired member count, including the extra member of a volume migration
/// @param refused the objects that could not be applied
public record Situation(
    ClusterView view,
    PlanSettings settings,
    Optional<Health> health,
    Map<String, MemberReport.Listed> members,
    int wantedMembers,
    RefusedObjects refused) {
  public static Situation of(ClusterView view, PlanSettings settings, RefusedObjects refused) {
    return new Situation(
        view,
        settings,
        Health.of(view).map(health -> health.withoutTerminating(view)),
        view.membersByPod(),
        VolumeMigration.desiredMemberCount(view),
        refused);
  }

  /// The highest ordinal in the member list plus one; empty if the list is unknown.
  public Optional<Integer> replicasForMembers() {
    return Optional.of(view.names().replicasToInclude(members.keySet()))
        .filter(pods -> pods > 0 || (health.isPresent() && !Sites.remoteMembers(view).isEmpty()));
  }

  /// The learner and its pod name. A cluster has at most one learner.
  public Optional<Map.Entry<String, MemberReport.Listed>> learner() {
    return members.entrySet().stream().filter(entry -> entry.getValue().learner()).findFirst();
  }

  /// Whether a pod's ordinal is below the desired member count.
  public boolean isWithinDesiredCount(String pod) {
    return view.names().ordinal(pod).orElseThrow() < wantedMembers;
  }

  /// Whether a member is a healthy voter.
  public boolean isHealthy(MemberReport.Listed member) {
    return health.filter(known -> known.healthy().contains(member.memberId())).isPresent();
  }

  /// Whether the member runs in one of this StoreCluster's pods.
  public boolean isLocal(MemberId id) {
    return members.values().stream().anyMatch(member -> member.memberId().equals(id));
  }

  /// The name of a member's pod, in any site. Falls back to the member ID if the pod is unknown.
  public String podOf(MemberId id) {
    return members.entrySet().stream()
        .filter(entry -> entry.getValue().memberId().equals(id))
        .map(Map.Entry::getKey)
        .findFirst()
        .or(() -> view.sites().report(id).map(MemberReport::name))
        .orElse(id.toString());
  }
}
