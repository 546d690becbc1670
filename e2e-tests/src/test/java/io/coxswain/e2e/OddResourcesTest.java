package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreCluster;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A definition without a schema takes everything, as an older one might have; also without the scale, which has to find its number.
@EndToEnd("A resource that bypassed the schema reports its problem and affects no other cluster.")
class OddResourcesTest {
  private static final String DEFINITION = "storeclusters." + StoreCluster.GROUP;
  private static final String ANYTHING =
      "[{\"op\":\"replace\",\"path\":\"/spec/versions/0/schema/openAPIV3Schema\",\"value\":{\"type\":\"object\",\"x-kubernetes-preserve-unknown-fields\":true}},{\"op\":\"remove\",\"path\":\"/spec/versions/0/subresources/scale\"}]";

  /// Specs as JSON.
  private static final List<String> ODD =
      List.of(
          "null",
          "{}",
          "[]",
          "7",
          "\"3 replicas\"",
          "{\"storage\":null}",
          "{\"storage\":{}}",
          "{\"storage\":\"1Gi\"}",
          "{\"storage\":{\"size\":\"big\"}}",
          "{\"storage\":{\"size\":\"-1Gi\"}}",
          "{\"storage\":{\"size\":[1]}}",
          sound("\"replicas\":\"three\""),
          sound("\"replicas\":4"),
          sound("\"replicas\":-1"),
          sound("\"replicas\":1e30"),
          sound("\"replicas\":2.5"),
          sound("\"version\":\"%s\"".formatted("9".repeat(100_000))),
          sound("\"image\":{\"pullSecrets\":[null,7]}"),
          sound("\"timing\":[1,2]"),
          sound("\"timing\":{\"mode\":\"Manual\"}"),
          sound("\"timing\":{\"mode\":\"Fixed\",\"heartbeatMillis\":100,\"electionMillis\":101}"),
          sound("\"store\":{\"quota\":\"\"}"),
          sound("\"store\":{\"compaction\":{\"retention\":\"soon\"}}"),
          sound("\"pod\":{\"resources\":{\"requests\":{\"cpu\":\"\"}}}"),
          sound("\"pod\":{\"resources\":{\"limits\":{\"memory\":\"1 GB\"}}}"));

  private KubernetesClient kubernetes;

  private static String sound(String more) {
    return "{\"storage\":{\"size\":\"1Gi\"},%s}".formatted(more);
  }

  @BeforeEach
  void takeAnything() {
    kubernetes = TestBed.connect();
    kubernetes
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName(DEFINITION)
        .patch(PatchContext.of(PatchType.JSON), ANYTHING);
  }

  @AfterEach
  void takeWhatIsSoundOnly() {
    TestBed.type("kubectl delete stc --selector=odd --ignore-not-found");
    // An apply would leave what the patch has added.
    TestBed.kubectl("replace", "-f", TestBed.inRepository("helm/coxswain/crds")).ok();
    kubernetes.close();
  }

  @Test
  void harmOnlyThemselves() {
    Map<String, Integer> before = operators();
    IntStream.range(0, ODD.size()).forEach(i -> create("odd-" + i, ODD.get(i)));
    try (StoreUnderTest good =
        StoreUnderTest.create(
            kubernetes, TestBed.NAMESPACE, "good", "replicas: 1\nstorage: {size: 1Gi}")) {
      good.awaitSettled(1);
      for (int i = 0; i < ODD.size(); i++) {
        String name = "odd-" + i;
        Await.until(
            "a complaint about " + ODD.get(i).substring(0, Math.min(100, ODD.get(i).length())),
            StoreUnderTest.PATIENCE,
            () -> TestBed.type("kubectl get stc %s --output jsonpath={.status}".formatted(name)),
            status -> status.contains("SpecInvalid"));
      }
    }
    assertThat(operators()).as("restarts of each operator").isEqualTo(before);
  }

  private static void create(String name, String spec) {
    TestBed.type(
        """
        kubectl apply --server-side --validate=false -f - <<'END'
        {"apiVersion": "%s/v1alpha1", "kind": "StoreCluster",
         "metadata": {"name": "%s", "labels": {"odd": "yes"}}, "spec": %s}
        END
        """
            .formatted(StoreCluster.GROUP, name, spec));
  }

  private Map<String, Integer> operators() {
    return kubernetes.pods().inNamespace(TestBed.OPERATOR_NAMESPACE).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(),
                pod ->
                    pod.getStatus().getContainerStatuses().stream()
                        .mapToInt(ContainerStatus::getRestartCount)
                        .sum()));
  }
}
