package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of `spec.pod`, with the defaults filled in.
final class PodSettings {
  private static final List<String> SPREAD_OVER =
      List.of("topology.kubernetes.io/zone", "kubernetes.io/hostname");

  private final Optional<PodSpec> wanted;
  private final LabelSelector members;

  private PodSettings(ClusterView view) {
    this.wanted = Optional.ofNullable(view.spec().pod());
    this.members = new LabelSelectorBuilder().withMatchLabels(view.names().selector()).build();
  }

  static PodSettings of(ClusterView view) {
    return new PodSettings(view);
  }

  List<EnvVar> env() {
    return wanted.map(PodSpec::env).orElse(List.of()).stream()
        .map(one -> new EnvVar(one.name(), one.value(), one.valueFrom()))
        .toList();
  }

  /// Merges the user's labels with the operator's, which take precedence.
  Map<String, String> mergeLabels(Map<String, String> operatorEntries) {
    return merge(wanted.map(PodSpec::labels).orElse(Map.of()), operatorEntries);
  }

  /// The merged labels for an auxiliary pod, without the labels that select members. With those
  /// labels, the pod would match the Services and the PDB, or a required anti-affinity rule would
  /// keep it off the members' nodes.
  Map<String, String> auxiliaryPodLabels(Map<String, String> operatorEntries) {
    Map<String, String> users = new TreeMap<>(wanted.map(PodSpec::labels).orElse(Map.of()));
    Stream.concat(Stream.of(members), antiAffinitySelectors())
        .flatMap(PodSettings::keys)
        .forEach(users::remove);
    return merge(users, operatorEntries);
  }

  private Stream<LabelSelector> antiAffinitySelectors() {
    return wanted
        .map(PodSpec::affinity)
        .map(Affinity::getPodAntiAffinity)
        .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .orElse(List.of())
        .stream()
        .flatMap(term -> Stream.ofNullable(term.getLabelSelector()));
  }

  private static Stream<String> keys(LabelSelector selector) {
    return Stream.concat(
        Stream.ofNullable(selector.getMatchLabels()).flatMap(labels -> labels.keySet().stream()),
        Stream.ofNullable(selector.getMatchExpressions())
            .flatMap(List::stream)
            .filter(expression ->
                List.of("In", "Exists").contains(String.valueOf(expression.getOperator())))
            .flatMap(expression -> Stream.ofNullable(expression.getKey())));
  }

  /// Merges the user's annotations with the operator's, which take precedence.
  Map<String, String> mergeAnnotations(Map<String, String> operatorEntries) {
    return merge(wanted.map(PodSpec::annotations).orElse(Map.of()), operatorEntries);
  }

  private static Map<String, String> merge(
      Map<String, String> userEntries, Map<String, String> operatorEntries) {
    Map<String, String> both = new TreeMap<>(userEntries);
    both.putAll(operatorEntries);
    return both;
  }

  PodSpecBuilder applyScheduling(PodSpecBuilder pod) {
    return pod.withNodeSelector(wanted.map(PodSpec::nodeSelector).orElse(Map.of()))
        .withTolerations(wanted.map(PodSpec::tolerations).orElse(List.of()))
        .withAffinity(wanted.map(PodSpec::affinity).orElse(null))
        .withPriorityClassName(wanted.map(PodSpec::priorityClassName).orElse(null))
        .withTopologySpreadConstraints(spreadConstraints());
  }

  private List<TopologySpreadConstraint> spreadConstraints() {
    @Nullable List<TopologySpreadConstraint> asked =
        wanted.map(PodSpec::topologySpreadConstraints).orElse(null);
    if (asked == null) {
      return SPREAD_OVER.stream().map(this::bestEffortSpread).toList();
    }
    return asked.stream()
        .map(one ->
            one.getLabelSelector() == null
                ? new TopologySpreadConstraintBuilder(one).withLabelSelector(members).build()
                : one)
        .toList();
  }

  private TopologySpreadConstraint bestEffortSpread(String topologyKey) {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(1)
        .withTopologyKey(topologyKey)
        .withWhenUnsatisfiable("ScheduleAnyway")
        .withLabelSelector(members)
        .build();
  }
}
