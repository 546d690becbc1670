package io.coxswain.operator.plan;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Blocks all changes when the cluster ID changes unexpectedly. Only the user can tell a deliberate
/// quorum recovery from an accidental restore of other data.
final class StopAtAnotherCluster implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    return view.unexpectedClusterId().map(id -> blockedDecision(view, id));
  }

  private static Decision blockedDecision(ClusterView view, String id) {
    return new Decision.Blocked(
        Reason.CLUSTER_CHANGED,
        "%s is the leader of cluster %s, but the recorded cluster ID is %s; nothing is changed until you accept the new ID: %s"
            .formatted(
                view.leader().orElseThrow().pod(),
                id,
                view.status().clusterId(),
                view.names().acceptClusterIdCommand(id)));
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
