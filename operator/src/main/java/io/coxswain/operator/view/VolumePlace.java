package io.coxswain.operator.view;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The nodes from which a PersistentVolume is accessible.
///
/// @param nodes the volume's node affinity
/// @param onOneNode whether the volume is local to one node, and so is lost with that node
public record VolumePlace(NodeSelector nodes, boolean onOneNode) {
  private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";

  /// The scheduler sets this annotation on a PVC whose volume is provisioned for its first
  /// consumer.
  private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

  /// Reads a volume's node affinity. Empty if every node can access the volume.
  public static Optional<VolumePlace> of(PersistentVolumeClaim claim, PersistentVolume volume) {
    Optional<String> selected =
        Optional.ofNullable(claim.getMetadata().getAnnotations())
            .flatMap(annotations -> Optional.ofNullable(annotations.get(SELECTED_NODE)));
    return Optional.ofNullable(volume.getSpec().getNodeAffinity())
        .flatMap(affinity -> Optional.ofNullable(affinity.getRequired()))
        .map(nodes ->
            new VolumePlace(
                nodes,
                nodes.getNodeSelectorTerms().stream()
                    .allMatch(term -> selectsSingleNode(term, selected))));
  }

  /// Whether a node selector term matches exactly one node. That is the case if the term requires
  /// one value of the hostname label. CSI drivers use their own topology labels, so any other label
  /// also counts if its only value is the selected node's name.
  private static boolean selectsSingleNode(NodeSelectorTerm term, Optional<String> selectedNode) {
    return Stream.concat(
            streamOrEmpty(term.getMatchExpressions()), streamOrEmpty(term.getMatchFields()))
        .filter(rule -> "In".equals(rule.getOperator()) && rule.getValues().size() == 1)
        .anyMatch(rule ->
            HOSTNAME_LABEL.equals(rule.getKey())
                || selectedNode.equals(Optional.of(rule.getValues().getFirst())));
  }

  private static Stream<NodeSelectorRequirement> streamOrEmpty(
      List<NodeSelectorRequirement> rules) {
    return Optional.ofNullable(rules).stream().flatMap(List::stream);
  }
}
