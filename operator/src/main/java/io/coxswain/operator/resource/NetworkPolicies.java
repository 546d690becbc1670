package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.NetworkPolicySpec;
import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.storeclient.AuxiliaryClient;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds the ingress rules of member and auxiliary pods. The kubelet's probes need no rule,
/// because Kubernetes requires every network plugin to allow connections from a pod's own node.
final class NetworkPolicies {
  /// Kubernetes sets this label on every namespace.
  private static final String NAMESPACE_LABEL = "kubernetes.io/metadata.name";

  /// The label that the Helm chart sets on the operator's pods.
  private static final Map<String, String> OPERATOR =
      Map.of("app.kubernetes.io/name", "coxswain-operator");

  private NetworkPolicies() {}

  /// The policies for the members and the auxiliary pods; empty unless the spec enables them.
  static List<NetworkPolicy> desired(ClusterView view, PlanSettings settings) {
    NetworkPolicySpec wanted = view.spec().wantedNetworkPolicy();
    if (!wanted.wanted()) {
      return List.of();
    }
    ClusterNames names = view.names();
    Map<String, String> auxiliaryPods = Map.of(AuxiliaryPod.OF_LABEL, names.name());
    NetworkPolicyPeer members = podSelectorPeer(names.selector()).build();
    List<NetworkPolicyPeer> clients =
        new ArrayList<>(
            Optional.ofNullable(wanted.clients())
                .orElseGet(() -> List.of(podSelectorPeer(Map.of()).build())));
    clients.add(members);
    if (view.spec().backup() != null
        || view.spec().standby() != null
        || Imports.isImporting(view)
        || view.tasks().orElse(List.of()).stream()
            .anyMatch(task -> task.spec().restore() != null)) {
      clients.add(podSelectorPeer(auxiliaryPods).build());
    }
    settings.operatorNamespace().map(NetworkPolicies::operatorPeer).ifPresent(clients::add);
    List<NetworkPolicyIngressRule> rules =
        new ArrayList<>(
            List.of(
                rule(ClusterNames.CLIENT_PORT, clients),
                // In a multi-site cluster, open the peer port to all addresses. Remote members can
                // have any address, and are authenticated by their certificates.
                rule(
                    ClusterNames.PEER_PORT,
                    view.site().isPresent() ? List.of() : List.of(members))));
    if (view.spec().tls() != null) {
      rules.add(rule(ClusterNames.METRICS_PORT, clients));
    }
    return List.of(
        policy(view, names.networkPolicy(), names.selector(), rules),
        policy(
            view, names.auxiliaryNetworkPolicy(), auxiliaryPods, auxiliaryPodRules(view, clients)));
  }

  private static List<NetworkPolicyIngressRule> auxiliaryPodRules(
      ClusterView view, List<NetworkPolicyPeer> clients) {
    List<NetworkPolicyIngressRule> rules = new ArrayList<>();
    rules.add(rule(AuxiliaryClient.PORT, clients));
    // The source etcd connects to the importer's peer port and can be anywhere. With TLS, etcd is
    // authenticated by its certificate, so any address may connect.
    Optional.ofNullable(view.spec().importFrom())
        .map(ImportSpec::learner)
        .map(learner ->
            rule(ClusterNames.PEER_PORT, learner.secretName() == null ? clients : List.of()))
        .ifPresent(rules::add);
    return rules;
  }

  private static NetworkPolicy policy(
      ClusterView view,
      String name,
      Map<String, String> pods,
      List<NetworkPolicyIngressRule> rules) {
    return new NetworkPolicyBuilder()
        .withMetadata(Ownership.metadata(view, name))
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(pods)
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .withIngress(rules)
        .endSpec()
        .build();
  }

  private static NetworkPolicyPeerBuilder podSelectorPeer(Map<String, String> labels) {
    return new NetworkPolicyPeerBuilder()
        .withNewPodSelector()
        .withMatchLabels(labels)
        .endPodSelector();
  }

  private static NetworkPolicyPeer operatorPeer(String namespace) {
    return podSelectorPeer(OPERATOR)
        .withNewNamespaceSelector()
        .withMatchLabels(Map.of(NAMESPACE_LABEL, namespace))
        .endNamespaceSelector()
        .build();
  }

  private static NetworkPolicyIngressRule rule(int port, List<NetworkPolicyPeer> from) {
    return new NetworkPolicyIngressRuleBuilder()
        .withPorts(new NetworkPolicyPort(null, new IntOrString(port), "TCP"))
        .withFrom(from)
        .build();
  }
}
