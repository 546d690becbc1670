package io.coxswain.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Renders `helm/coxswain-cluster` as the release `config` in the namespace `demo`. Helm's Java
/// binding omits hooks, so `deploy/release.d/test` checks the pod of `helm test`.
class ClusterChartTemplatesTest {
  private static final Path CHART = Path.of("../helm/coxswain-cluster");
  private static final ClusterNames NAMES = new ClusterNames("demo", "config");

  @TempDir Path directory;

  @Test
  void hasTheVersionOfTheOperatorsChart() throws IOException {
    JsonNode ours = parse(Files.readString(CHART.resolve("Chart.yaml")));
    JsonNode operators = parse(Files.readString(Chart.DIRECTORY.resolve("Chart.yaml")));

    assertThat(ours.get("version"))
        .isEqualTo(ours.get("appVersion"))
        .isEqualTo(operators.get("appVersion"));
  }

  @Test
  void passesZerosEmptyValuesAndLargeNumbersThrough() throws IOException {
    String values =
        """
        service: {enabled: false}
        persistence: {storageClass: fast}
        spec:
          replicas: 0
          storage: {size: 1Gi, storageClassName: ""}
          tls: {}
          auth: {enabled: false}
          store: {maxRequestBytes: 10485760}
        """;

    assertThat(render("StoreCluster", values).get("spec")).isEqualTo(parse(values).get("spec"));
  }

  @Test
  void takesBitnamisNameAndSizes() throws IOException {
    JsonNode cluster =
        render(
            "StoreCluster",
            "nameOverride: etcd\nreplicaCount: 5\npersistence: {size: 2Gi, storageClass: fast}");

    assertThat(cluster.at("/metadata/name").asText()).isEqualTo("config-etcd");
    assertThat(cluster.get("spec"))
        .isEqualTo(parse("replicas: 5\nstorage: {size: 2Gi, storageClassName: fast}"));
  }

  @Test
  void keepsTheClusterByDefault() throws IOException {
    assertThat(render("StoreCluster", "spec: {}").at("/metadata/annotations"))
        .isEqualTo(parse("helm.sh/resource-policy: keep"));
    assertThat(render("StoreCluster", "keep: false").at("/metadata/annotations")).isEmpty();
  }

  @Test
  void theServiceSelectsTheMembersAndIsInTheirCertificate() throws IOException {
    String values = "spec: {tls: {hosts: [example.com]}}";

    assertThat(render("Service", values).at("/spec/selector"))
        .isEqualTo(parse(ClusterNames.CLUSTER_LABEL + ": config"));
    assertThat(render("StoreCluster", values).at("/spec/tls/hosts"))
        .extracting(JsonNode::asText)
        .contains("example.com", "config", "config.demo.svc.cluster.local");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          auth: {rbac: {create: true}}                                | set spec.tls and spec.auth
          auth: {rbac: {rootPassword: secret}}                        | set spec.tls and spec.auth
          auth: {users: [{name: shop}]}                               | set spec.tls and spec.auth
          auth: {client: {secureTransport: true}}                     | unencrypted
          tls: {}                                                     | unencrypted
          fullnameOverride: a2345678901234567890123456789012345678901 | at most 40 characters
          keep: never                                                 | keep
          """)
  void rejectsValuesThatItCannotHonor(String values, String message) {
    assertThatThrownBy(() -> render("StoreCluster", values)).hasMessageContaining(message);
  }

  private JsonNode render(String kind, String values) throws IOException {
    String text =
        new Helm(CHART)
            .template()
            .withName(NAMES.name())
            .withNamespace(NAMES.namespace())
            .withKubeVersion("1.35.0")
            .withValuesFile(Files.writeString(directory.resolve("values.yaml"), values))
            .call();
    return parse(
        Arrays.stream(text.split("(?m)^---$", -1))
            .filter(part -> part.contains("\nkind: " + kind + "\n"))
            .findFirst()
            .orElseThrow());
  }

  private static JsonNode parse(String yaml) {
    return new KubernetesSerialization().unmarshal(yaml, JsonNode.class);
  }
}
