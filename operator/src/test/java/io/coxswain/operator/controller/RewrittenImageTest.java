package io.coxswain.operator.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A webhook rewrites the image of the StatefulSet, and the StatefulSet controller writes the status right after each change.
class RewrittenImageTest {
  private static final String REWRITTEN =
      """
      {"apiVersion": "apps/v1", "kind": "StatefulSet",
       "metadata": {"name": "config", "namespace": "demo", "uid": "u", "resourceVersion": "8", "generation": 4},
       "spec": {"template": {"metadata": {"annotations": {"coxswain.dev/container": "ours"}},
                             "spec": {"containers": [{"name": "store", "image": "rewritten"}]}}}}
      """;
  private static final String TEST_FAILED =
      """
      {"apiVersion": "v1", "kind": "Status", "code": 422, "reason": "Invalid",
       "message": "the server rejected our request due to an error in our request"}
      """;

  private final ClusterView view = ModelViews.of(ModelCluster.atRest(3));
  private final List<String> accepted = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final KubernetesClient client;

  RewrittenImageTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    Config config = Config.empty();
    config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort());
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  /// After the first patch, no resourceVersion that the operator knows is current.
  private void respond(HttpExchange exchange) throws IOException {
    String patch = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    boolean stale = !accepted.isEmpty() && patch.contains("/metadata/resourceVersion");
    if (!stale && !patch.isEmpty()) {
      accepted.add(patch);
    }
    try (exchange) {
      exchange.sendResponseHeaders(stale ? 422 : 200, 0);
      exchange.getResponseBody().write((stale ? TEST_FAILED : REWRITTEN).getBytes(UTF_8));
    }
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  private void retemplate() {
    new KubernetesWriter(client)
        .updateTemplate(view.names(), view.statefulSet().orElseThrow(), new PodTemplateSpec());
  }

  @Test
  void theRewrittenImageIsRecordedAsOursUnlessTheSpecChangesAgain() {
    retemplate();
    assertThat(accepted).hasSize(2);
    assertThat(accepted.getLast())
        .contains("\"/metadata/generation\",\"value\":4", "coxswain.dev~1container");
  }

  @Test
  void aFailedPreconditionIsExplained() {
    retemplate();
    assertThatExceptionOfType(KubernetesClientException.class)
        .isThrownBy(this::retemplate)
        .extracting(ApiErrors::describe)
        .isEqualTo("the object changed after the operator had read it");
  }
}
