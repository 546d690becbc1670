package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.operator.assess.membership.ConnectedQuorum;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.StatefulSetView;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Computes the `minAvailable` of one site's PodDisruptionBudget (PDB).
///
/// Kubernetes sees only this site's pods. The PDB therefore allows an eviction only while this site
/// holds the turn, a lock that lets one site at a time stop a voter. With `spec.site.evictions:
/// WhileHealthy`, it can also allow one while no site holds the turn.
public final class SiteBudget {
  private SiteBudget() {}

  public static int minAvailable(ClusterView view) {
    return Health.of(view)
        .filter(_ ->
            Sites.hasOpenTurn(view)
                || (allowsEvictionBetweenTurns(view) && Sites.currentTurn(view).isEmpty()))
        .map(health ->
            Math.max(minAvailableToKeepQuorum(view, health), ConnectedQuorum.minAvailable(view)))
        .orElseGet(() -> minAvailableToBlockEvictions(view));
  }

  /// Whether the PDB that Kubernetes enforces already has the desired [#minAvailable].
  public static boolean isInForce(ClusterView view) {
    return view.sites().minAvailable().equals(Optional.of(minAvailable(view)));
  }

  /// Whether to omit the PDB because the site has no members. The policy engine Gatekeeper rejects
  /// a StatefulSet with zero replicas if a PDB with `minAvailable` covers it, which would keep the
  /// site from joining or leaving.
  public static boolean isOmitted(ClusterView view) {
    return allowsEvictionBetweenTurns(view)
        && Sites.localMembers(view).isEmpty()
        && (view.confirmedLeader().isPresent() || view.pods().isEmpty());
  }

  private static boolean allowsEvictionBetweenTurns(ClusterView view) {
    return view.site()
        .filter(site -> site.evictions() == SiteSpec.Evictions.WHILE_HEALTHY)
        .isPresent();
  }

  private static int minAvailableToBlockEvictions(ClusterView view) {
    return Math.max(
        view.pods().size(), view.statefulSet().map(StatefulSetView::replicas).orElse(0));
  }

  /// The `minAvailable` that lets one voter of this site be down, provided that the healthy voters
  /// of all sites form a quorum without that voter.
  private static int minAvailableToKeepQuorum(ClusterView view, Health health) {
    Map<String, MemberReport.Listed> local = view.membersByPod();
    // A caught-up learner counts as a voter, because it is about to be promoted.
    Set<MemberId> voters = new HashSet<>(health.voters());
    MemoryUpdate.caughtUpLearner(view).ifPresent(voters::add);
    if (voters.size() == 1) {
      return 0;
    }
    // A healthy voter that is being removed does not count. Otherwise a drain could evict a voter
    // that the quorum needs after the removal.
    Optional<String> leaving =
        Optional.ofNullable(view.status().operation())
            .map(OperationStatus::leaving)
            .map(OperationStatus.Leaving::memberId);
    voters.removeIf(
        voter -> health.healthy().contains(voter) && leaving.equals(Optional.of(voter.toString())));
    long here =
        local.values().stream().map(MemberReport.Listed::memberId).filter(voters::contains).count();
    long healthyElsewhere = health.healthyNonLocalCount(view);
    // Raise minAvailable by one for each ready pod that is not a healthy voter. Kubernetes counts a
    // leaving or disconnected member as available until its readiness probe fails.
    long miscounted =
        view.pods().keySet().stream()
            .filter(view::isReady)
            .filter(pod ->
                Optional.ofNullable(local.get(pod))
                    .filter(member -> health.healthy().contains(member.memberId()))
                    .filter(member -> voters.contains(member.memberId()))
                    .isEmpty())
            .count();
    long needed = Math.max(here - 1, QuorumMath.quorum(voters.size()) - healthyElsewhere);
    return (int) (Math.max(0, needed) + miscounted);
  }
}
