package io.coxswain.operator.resource;

import io.coxswain.operator.assess.ConnectedQuorum;
import io.coxswain.operator.assess.MemoryUpdate;
import io.coxswain.operator.assess.QuorumMath;
import io.coxswain.operator.assess.SiteBudget;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// What keeps a drain from taking the quorum. Learners are not ready, so they don't count.
final class DisruptionBudgets {
  private DisruptionBudgets() {}

  /// The voters to protect: those there are, and the learner once it has caught up and is about to vote.
  /// Before, it would only keep drains from the voters. Raised before a promotion, lowered after a
  /// removal. Empty: the list is unknown.
  static OptionalInt voters(ClusterView view, List<String> genesis) {
    if (!view.bootstrapped()) {
      return OptionalInt.of(genesis.size());
    }
    return view.membership()
        .map(list -> {
          int voting = (int) list.members().stream().filter(member -> !member.learner()).count();
          return OptionalInt.of(voting + (MemoryUpdate.caughtUp(view).isPresent() ? 1 : 0));
        })
        .orElse(OptionalInt.empty());
  }

  /// Empty: one voter has no majority to protect; a drain is an outage either way.
  static Optional<PodDisruptionBudget> protecting(ClusterView view, int voters) {
    if (voters <= 1) {
      return Optional.empty();
    }
    // The links of a learner that is about to vote are unknown, so its pod replaces no other.
    int connected =
        ConnectedQuorum.minAvailable(view) + (MemoryUpdate.caughtUp(view).isPresent() ? 1 : 0);
    return Optional.of(budget(view, Math.max(QuorumMath.quorum(voters), connected)));
  }

  /// For one of several sites.
  static PodDisruptionBudget ofSite(ClusterView view) {
    return budget(view, SiteBudget.minAvailable(view));
  }

  /// With a minimum of 0, `IfHealthyBudget` would never let an unready pod go.
  private static PodDisruptionBudget budget(ClusterView view, int minAvailable) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(Ownership.metadata(view, view.names().disruptionBudget()))
        .withNewSpec()
        .withMinAvailable(new IntOrString(minAvailable))
        .withUnhealthyPodEvictionPolicy(minAvailable == 0 ? "AlwaysAllow" : "IfHealthyBudget")
        .withNewSelector()
        .withMatchLabels(view.names().selector())
        .endSelector()
        .endSpec()
        .build();
  }
}
