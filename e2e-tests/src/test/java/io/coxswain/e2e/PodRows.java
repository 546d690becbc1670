package io.coxswain.e2e;

import static io.coxswain.e2e.SchemaRow.REQUIRED;
import static io.coxswain.e2e.SchemaRow.accepted;
import static io.coxswain.e2e.SchemaRow.refused;

import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.PodSpec;
import java.util.stream.Stream;

/// Rows of [BadResourcesAreRefusedTest] for pod settings and quantities.
final class PodRows {
  private PodRows() {}

  static Stream<SchemaRow> pods() {
    return Stream.of(
        accepted(
            "everything of a pod",
            pod(
                """
                labels: {team: blue}, annotations: {sidecar.istio.io/inject: "false"},
                env: [{name: A, value: b}, {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}],
                nodeSelector: {disk: nvme}, tolerations: [{operator: Exists}],
                affinity: {podAntiAffinity: {}}, priorityClassName: important,
                topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]
                """)),
        refused("a variable without a name", pod("env: [{value: b}]"), REQUIRED),
        refused(
            "a variable that the operator sets",
            pod("env: [{name: POD_NAME, value: b}]"),
            Messages.RESERVED_VARIABLE),
        refused(
            "a variable of the store's own",
            pod("env: [{name: ETCD_FORCE_NEW_CLUSTER, value: 'true'}]"),
            Messages.RESERVED_VARIABLE));
  }

  static Stream<SchemaRow> quantities() {
    return Stream.of(
        accepted("a quota of half the volume", "storage: {size: 1Gi}\nstore: {quota: 512Mi}"),
        refused(
            "a quota of more than half the volume",
            "storage: {size: 1Gi}\nstore: {quota: 513Mi}",
            Messages.QUOTA_TOO_LARGE),
        accepted("a quota with a fraction", "storage: {size: 1Gi}\nstore: {quota: 0.5Gi}"),
        refused("an empty quota", "storage: {size: 1Gi}\nstore: {quota: ''}", Messages.QUOTA),
        accepted("a core", resources("requests: {cpu: 1, memory: 1073741824}")),
        accepted("half a core", resources("requests: {cpu: '0.5', memory: 1.5Gi}")),
        accepted("cores in other forms", resources("requests: {cpu: 100m}, limits: {cpu: '1e3'}")),
        refused("an empty cpu", resources("requests: {cpu: ''}"), Messages.CPU),
        refused("cores in words", resources("limits: {cpu: two}"), Messages.CPU),
        refused("fewer cores than none", resources("requests: {cpu: -1}"), Messages.CPU),
        refused("an empty memory", resources("limits: {memory: ''}"), Messages.MEMORY),
        refused(
            "too little memory",
            resources("limits: {memory: 64Mi}"),
            Messages.MEMORY_LIMIT_TOO_LOW),
        refused(
            "too little memory in bytes",
            resources("limits: {memory: 67108864}"),
            Messages.MEMORY_LIMIT_TOO_LOW),
        accepted(
            "the least memory",
            resources("limits: {memory: %s}".formatted(PodSpec.MEMORY_LIMIT_MIN))),
        refused("memory in words", resources("requests: {memory: 1 GB}"), Messages.MEMORY),
        accepted(
            "a request of the limit in another form",
            resources("requests: {cpu: 2, memory: 1Gi}, limits: {cpu: 2000m, memory: 1024Mi}")),
        refused(
            "a cpu request above its limit",
            resources("requests: {cpu: 2}, limits: {cpu: 1500m}"),
            Messages.REQUEST_ABOVE_LIMIT),
        refused(
            "a memory request above its limit",
            resources("requests: {memory: 1Gi}, limits: {memory: 1G}"),
            Messages.REQUEST_ABOVE_LIMIT));
  }

  private static String resources(String fields) {
    return pod("resources: {%s}".formatted(fields));
  }

  private static String pod(String fields) {
    return "storage: {size: 1Gi}\npod: {%s}".formatted(fields.replace('\n', ' '));
  }
}
