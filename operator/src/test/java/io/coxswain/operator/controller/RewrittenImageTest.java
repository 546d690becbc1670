package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.apiserver.Request;
import io.coxswain.operator.apiserver.Response;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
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
  @AutoClose private final RecordingApiServer server = new RecordingApiServer();
  @AutoClose private final KubernetesClient client = server.client();

  RewrittenImageTest() {
    server.serve("/", this::respond);
  }

  /// After the first patch, no resourceVersion that the operator knows is current.
  private Response respond(Request request) {
    String patch = request.body();
    boolean stale = !accepted.isEmpty() && patch.contains("/metadata/resourceVersion");
    if (!stale && !patch.isEmpty()) {
      accepted.add(patch);
    }
    return stale ? Response.of(422, TEST_FAILED) : Response.of(200, REWRITTEN);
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
