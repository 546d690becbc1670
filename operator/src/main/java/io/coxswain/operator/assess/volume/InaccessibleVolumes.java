package io.coxswain.operator.assess.volume;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumePlace;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Detects volumes that their member cannot access, because the volume's only node is permanently
/// gone or the spec excludes all nodes that can attach it.
public final class InaccessibleVolumes {
  /// How long a pod must be unresponsive before its volume counts as lost, because a machine may
  /// rejoin under its old node name. Kubernetes tolerates an unreachable node for the same time.
  private static final Duration WAIT = Duration.ofMinutes(5);

  private InaccessibleVolumes() {}

  /// Why a pod will never start from its volume; empty if it runs or still may.
  static Optional<LostData.Loss> detectLoss(ClusterView view, PodView pod) {
    Optional<VolumePlace> place =
        Optional.ofNullable(view.volumes().get(view.names().volume(pod.name())))
            .flatMap(VolumeView::place);
    if (place.isEmpty() || view.nodes().isEmpty() || pod.node().isPresent()) {
      return Optional.empty();
    }
    List<NodeView> nodes = nodesWithAccess(view, place.get());
    boolean off = !nodes.isEmpty() && nodes.stream().allMatch(NodeView::outOfService);
    if (place.get().onOneNode()
        && (off || (nodes.isEmpty() && view.isUnresponsiveFor(pod, WAIT)))) {
      return Optional.of(
          new LostData.Loss("NODE_GONE", "has lost its volume because the volume's node is gone"));
    }
    return isExcludedBySpec(view, place.get()) && view.isUnresponsiveFor(pod, WAIT)
        ? Optional.of(
            new LostData.Loss(
                "NODE_EXCLUDED",
                "cannot reach its volume because spec.pod excludes every node that can attach it"))
        : Optional.empty();
  }

  /// Whether `spec.pod` allows some nodes, but none that can attach the volume.
  public static boolean isExcludedBySpec(ClusterView view, VolumePlace place) {
    List<NodeView> nodes = nodesWithAccess(view, place);
    return !nodes.isEmpty()
        && nodes.stream().noneMatch(node -> NodeRules.matches(view.spec().pod(), node))
        // If no node is allowed at all, a new volume would not help.
        && view.nodes().values().stream()
            .anyMatch(node -> NodeRules.matches(view.spec().pod(), node));
  }

  private static List<NodeView> nodesWithAccess(ClusterView view, VolumePlace place) {
    return view.nodes().values().stream()
        .filter(node -> NodeRules.matches(place.nodes(), node))
        .toList();
  }
}
