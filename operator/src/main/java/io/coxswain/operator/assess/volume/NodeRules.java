package io.coxswain.operator.assess.volume;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.operator.view.NodeView;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Matches node selectors as the scheduler does (k8s.io/component-helpers, `nodeaffinity`). Taints
/// are ignored, because many are temporary.
public final class NodeRules {
  private NodeRules() {}

  /// Whether a node matches the node selector and required node affinity in `spec.pod`.
  public static boolean matches(@Nullable PodSpec pod, NodeView node) {
    if (pod == null) {
      return true;
    }
    Map<String, String> labels = Optional.ofNullable(pod.nodeSelector()).orElse(Map.of());
    return node.labels().entrySet().containsAll(labels.entrySet())
        && Optional.ofNullable(pod.affinity())
            .map(Affinity::getNodeAffinity)
            .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
            .filter(selector -> !matches(selector, node))
            .isEmpty();
  }

  /// Whether a node matches a selector. Terms are ORed, a term's requirements are ANDed, and an
  /// empty term matches no node.
  public static boolean matches(NodeSelector selector, NodeView node) {
    return selector.getNodeSelectorTerms().stream()
        .filter(term ->
            !orEmpty(term.getMatchExpressions()).isEmpty()
                || !orEmpty(term.getMatchFields()).isEmpty())
        .anyMatch(term -> isSatisfied(term, node));
  }

  private static boolean isSatisfied(NodeSelectorTerm term, NodeView node) {
    return orEmpty(term.getMatchExpressions()).stream()
            .allMatch(rule -> isSatisfied(rule, node.labels().get(rule.getKey())))
        // The only field that matchFields supports is metadata.name.
        && orEmpty(term.getMatchFields()).stream().allMatch(rule -> isSatisfied(rule, node.name()));
  }

  private static boolean isSatisfied(NodeSelectorRequirement rule, @Nullable String value) {
    List<String> values = Optional.ofNullable(rule.getValues()).orElse(List.of());
    return switch (rule.getOperator()) {
      case "In" -> value != null && values.contains(value);
      case "NotIn" -> value == null || !values.contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      case "Gt" -> compareAsIntegers(value, values) > 0;
      case "Lt" -> compareAsIntegers(value, values) < 0;
      default -> false;
    };
  }

  /// Compares as integers. Returns 0, which fails both Gt and Lt, if either side is not an integer.
  private static int compareAsIntegers(@Nullable String value, List<String> values) {
    try {
      return value == null || values.size() != 1
          ? 0
          : Long.compare(Long.parseLong(value), Long.parseLong(values.getFirst()));
    } catch (NumberFormatException text) {
      return 0;
    }
  }

  private static List<NodeSelectorRequirement> orEmpty(
      @Nullable List<NodeSelectorRequirement> rules) {
    return rules == null ? List.of() : rules;
  }
}
