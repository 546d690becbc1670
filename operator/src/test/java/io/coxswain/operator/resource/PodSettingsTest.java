package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.operator.assess.rollout.PodRevision;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// What people write below `spec.pod` arrives in the members' pods, and never replaces what the operator needs there.
class PodSettingsTest {
  private static ClusterView view(String pod) {
    ModelCluster cluster = ModelCluster.atRest(3);
    cluster.pod = Serialization.unmarshal(pod, PodSpec.class);
    return ModelViews.of(cluster);
  }

  private static PodTemplateSpec template(ClusterView view) {
    return StatefulSets.template(view, Objects.requireNonNull(view.status().version()), "");
  }

  @Test
  void everySettingArrives() {
    PodTemplateSpec template =
        template(
            view(
                """
                labels: {team: blue}
                annotations: {sidecar.istio.io/inject: "false"}
                env:
                - {name: JAVA_TOOL_OPTIONS, value: -Xlog:gc}
                - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
                nodeSelector: {disk: nvme}
                tolerations: [{key: dedicated, operator: Equal, value: stores, effect: NoSchedule}]
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {team: blue}}}
                priorityClassName: important
                """));
    assertThat(template.getMetadata().getLabels()).containsEntry("team", "blue");
    assertThat(template.getMetadata().getAnnotations())
        .containsEntry("sidecar.istio.io/inject", "false");
    assertThat(template.getSpec().getContainers().getFirst().getEnv())
        .filteredOn(variable -> variable.getName().equals("NODE"))
        .singleElement()
        .satisfies(variable ->
            assertThat(variable.getValueFrom().getFieldRef().getFieldPath())
                .isEqualTo("spec.nodeName"));
    assertThat(template.getSpec().getNodeSelector()).containsEntry("disk", "nvme");
    assertThat(template.getSpec().getTolerations())
        .extracting(Toleration::getKey)
        .containsExactly("dedicated");
    assertThat(
            template
                .getSpec()
                .getAffinity()
                .getPodAntiAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution())
        .hasSize(1);
    assertThat(template.getSpec().getPriorityClassName()).isEqualTo("important");
  }

  @Test
  void whatTheOperatorNeedsStays() {
    ClusterView view =
        view(
            """
            labels: {app.kubernetes.io/name: mine}
            annotations: {coxswain.dev/revision: mine}
            """);
    PodTemplateSpec template = template(view);
    assertThat(template.getMetadata().getLabels())
        .containsEntry("app.kubernetes.io/name", "coxswain-store")
        .containsAllEntriesOf(view.names().selector());
    assertThat(template.getMetadata().getAnnotations()).doesNotContainValue("mine");
  }

  @Test
  void membersAreSpreadOverZonesAndNodesUnlessSomebodyKnowsBetter() {
    assertThat(template(view("{}")).getSpec().getTopologySpreadConstraints())
        .extracting(TopologySpreadConstraint::getTopologyKey)
        .containsExactly("topology.kubernetes.io/zone", "kubernetes.io/hostname");
    ClusterView view =
        view(
            """
            topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}
            """);
    assertThat(template(view).getSpec().getTopologySpreadConstraints())
        .singleElement()
        .satisfies(rack -> {
          assertThat(rack.getTopologyKey()).isEqualTo("rack");
          assertThat(rack.getLabelSelector().getMatchLabels()).isEqualTo(view.names().selector());
        });
  }

  /// The order in which a tool writes them says nothing.
  @Test
  void onlyAChangeIsOne() {
    assertThat(PodRevision.of(view("labels: {a: b, c: d}")))
        .isEqualTo(PodRevision.of(view("labels: {c: d, a: b}")))
        .isNotEqualTo(PodRevision.of(view("labels: {a: b}")));
  }
}
