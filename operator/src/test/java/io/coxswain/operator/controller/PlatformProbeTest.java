package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.apiserver.Response;
import io.coxswain.operator.controller.PlatformProbe.UserIds;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformProbeTest {
  private static final String OPENSHIFT = "/apis/security.openshift.io";

  private static Platform detect(String path, int code, String body, UserIds ids)
      throws IOException {
    try (RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client()) {
      server.serve(path, _ -> Response.of(code, body));
      return PlatformProbe.detect(client, ids);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200, AUTO, true",
    "404, AUTO, false",
    "403, AUTO, false",
    "200, FIXED, false",
    "404, PLATFORM, true"
  })
  void openShiftAssignsIdsUnlessTheAdministratorSaysOtherwise(
      int code, UserIds ids, boolean assigns) throws IOException {
    assertThat(detect(OPENSHIFT, code, "{}", ids).assignsIds()).isEqualTo(assigns);
  }

  @ParameterizedTest
  @CsvSource({"v1.29.15-eks-1, false", "v1.30.0, true", "v1.35.1+k3s1, true", "unknown, false"})
  void theSleepHookNeedsKubernetes130(String version, boolean has) throws IOException {
    String body = "{\"gitVersion\":\"%s\"}".formatted(version);
    assertThat(detect("/version", 200, body, UserIds.AUTO).hasSleepHook()).isEqualTo(has);
  }

  @Test
  void aFailedReadIsNotTakenForAnotherPlatform() {
    assertThatThrownBy(() -> detect(OPENSHIFT, 400, "{}", UserIds.AUTO))
        .isInstanceOf(KubernetesClientException.class);
  }
}
