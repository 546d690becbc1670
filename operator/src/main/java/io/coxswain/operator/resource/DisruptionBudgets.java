package io.coxswain.operator.resource;

import io.coxswain.operator.assess.MemoryUpdate;
import io.coxswain.operator.assess.SiteBudget;
import io.coxswain.operator.assess.membership.ConnectedQuorum;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Builds the PDB that keeps a drain from breaking the quorum. Learners are never ready, so it does
/// not count them as available.
final class DisruptionBudgets {
  private DisruptionBudgets() {}

  /// The number of voters to size the PDB for; empty if the member list is unknown. The number
  /// rises before a learner is promoted, and falls after a voter is removed. A learner counts only
  /// once it has caught up, because counting it earlier would block drains needlessly.
  static OptionalInt voterCount(ClusterView view, List<String> genesis) {
    if (!view.bootstrapped()) {
      return OptionalInt.of(genesis.size());
    }
    return view.membership()
        .map(list -> {
          int voting = (int) list.members().stream().filter(member -> !member.learner()).count();
          return OptionalInt.of(voting + (MemoryUpdate.caughtUpLearner(view).isPresent() ? 1 : 0));
        })
        .orElse(OptionalInt.empty());
  }

  /// The PDB for this many voters. Empty for a single voter, whose drain causes an outage either
  /// way.
  static Optional<PodDisruptionBudget> forVoters(ClusterView view, int voters) {
    if (voters <= 1) {
      return Optional.empty();
    }
    // Add one for a learner that is about to be promoted. Its links are unknown, so its pod must
    // not count as a connected voter.
    int connected =
        ConnectedQuorum.minAvailable(view)
            + (MemoryUpdate.caughtUpLearner(view).isPresent() ? 1 : 0);
    return Optional.of(budget(view, Math.max(QuorumMath.quorum(voters), connected)));
  }

  /// The PDB that refuses all evictions; empty unless one could destroy a needed copy of the data. A
  /// PDB cannot protect one pod alone. It asks for more pods than exist, because a pod that is not
  /// ready may be evicted while the budget is met.
  static Optional<PodDisruptionBudget> closed(ClusterView view) {
    return TerminatingVolumes.firstWithNeededCopy(view)
        .map(_ -> budget(view, view.pods().size() + 1));
  }

  /// The PDB of one site in a multi-site cluster.
  static PodDisruptionBudget ofSite(ClusterView view) {
    return budget(view, SiteBudget.minAvailable(view));
  }

  /// Builds the PDB. If `minAvailable` is 0, the eviction policy is `AlwaysAllow`, because
  /// `IfHealthyBudget` would then never allow evicting an unready pod.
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
