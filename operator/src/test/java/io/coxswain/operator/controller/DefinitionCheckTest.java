package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.schema.CrdCheck;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Helm leaves the definition of the version before, and the API server drops what that doesn't know.
class DefinitionCheckTest {
  private final ObjectNode schema = ours();

  private static ObjectNode ours() {
    try (InputStream definition =
        StoreCluster.class.getResourceAsStream(
            "/META-INF/fabric8/storeclusters.coxswain.dev-v1.yml")) {
      return (ObjectNode)
          Serialization.unmarshal(Objects.requireNonNull(definition), ObjectNode.class)
              .at("/spec/versions/0/schema/openAPIV3Schema");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> unknownFields() throws IOException {
    try (RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client()) {
      server.publish(
          "{\"components\":{\"schemas\":{\"dev.coxswain.v1alpha1.StoreClusterList\":{},"
              + "\"dev.coxswain.v1alpha1.StoreCluster\":%s}}}".formatted(schema));
      return CrdCheck.unknownFields(client);
    }
  }

  @Test
  void theOwnDefinitionLacksNothing() throws IOException {
    assertThat(unknownFields()).isEmpty();
  }

  @Test
  void whatAnOlderOneLacksIsNamed() throws IOException {
    ((ObjectNode) schema.at("/properties/spec/properties")).remove("networkPolicy");
    ((ObjectNode) schema.at("/properties/status/properties/members/items/properties"))
        .remove("memberId");
    assertThat(unknownFields())
        .containsExactlyInAnyOrder("spec.networkPolicy", "status.members.memberId");
  }
}
