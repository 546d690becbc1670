package io.coxswain.operator.assess.membership;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.util.List;

/// Finds the members that may close their client connections. The operator decides this, because an
/// isolated member cannot tell whether the others have a leader.
public final class ClientDrain {
  private ClientDrain() {}

  /// The unready pods whose members respond to the operator. The list is empty unless there is a
  /// confirmed leader and a ready pod for clients to move to. A listed member closes its client
  /// connections only if it considers itself unhealthy.
  public static List<PodView> podsToDrain(ClusterView view) {
    if (view.spec().changesStopped()
        || view.confirmedLeader().isEmpty()
        || view.pods().values().stream().noneMatch(PodView::ready)) {
      return List.of();
    }
    return view.pods().values().stream()
        .filter(pod -> !pod.ready() && view.report(pod.name()).isPresent())
        .toList();
  }
}
