package io.coxswain.operator.view;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One node of the Kubernetes cluster.
///
/// @param cordoned whether the node is unschedulable, or is being drained or deleted by an autoscaler
/// @param outOfService whether it has the out-of-service taint
/// @param reachable whether its kubelet is posting status
public record NodeView(
    String name,
    Map<String, String> labels,
    boolean cordoned,
    boolean outOfService,
    boolean reachable) {
  /// The taint with which an administrator declares that a node is shut down and will stay down.
  public static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  /// Autoscalers set these taints instead of cordoning: the cluster autoscaler, Karpenter, and Karpenter before 1.0.
  private static final Set<String> DRAIN_TAINTS =
      Set.of("ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted", "karpenter.sh/disruption");

  private static final String ZONE_LABEL = "topology.kubernetes.io/zone";

  public NodeView {
    labels = Map.copyOf(labels);
  }

  public static NodeView of(Node node) {
    Optional<NodeSpec> spec = Optional.ofNullable(node.getSpec());
    List<String> taints =
        spec.map(NodeSpec::getTaints).orElse(List.of()).stream().map(Taint::getKey).toList();
    return new NodeView(
        node.getMetadata().getName(),
        Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of()),
        spec.map(NodeSpec::getUnschedulable).orElse(false)
            || node.isMarkedForDeletion()
            || taints.stream().anyMatch(DRAIN_TAINTS::contains),
        taints.contains(OUT_OF_SERVICE),
        Optional.ofNullable(node.getStatus())
            .map(status -> status.getConditions())
            .orElse(List.of())
            .stream()
            .filter(condition -> "Ready".equals(condition.getType()))
            // The node controller sets Ready to "Unknown" when the kubelet stops posting status.
            .noneMatch(condition -> "Unknown".equals(condition.getStatus())));
  }

  /// The node's zone label, if it has one.
  public Optional<String> zone() {
    return Optional.ofNullable(labels.get(ZONE_LABEL));
  }
}
