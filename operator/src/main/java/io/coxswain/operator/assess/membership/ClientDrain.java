package io.coxswain.operator.assess.membership;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.util.List;

/// Finds the members that may close their client connections. An isolated member cannot tell by itself whether the others have a leader.
public final class ClientDrain {
  private ClientDrain() {}

  /// The pods that have left the client Service while another one serves it under a confirmed leader. Their members act only if they are sick.
  public static List<PodView> pods(ClusterView view) {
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
