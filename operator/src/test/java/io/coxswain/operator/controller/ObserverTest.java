package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.view.ObjectView;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An object that was not read must never look absent.
class ObserverTest {
  private static final String MEMBER_LABELS =
      Serialization.asJson(ObservedApiServer.CONFIG.selector());

  private final ObservedApiServer api = new ObservedApiServer();
  private final RecordingApiServer server = api.server;

  ObserverTest() throws IOException {
    server
        .clusters()
        .add(
            "config",
            "\"spec\":{\"storage\":{\"size\":\"1Gi\"},\"backup\":{\"storage\":{\"claimName\":\"b\"}}}");
  }

  @AfterEach
  void close() {
    api.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get coxswain.dev/storeclusters",
        "get apps/statefulsets",
        "get /configmaps",
        "list /pods",
        "list /persistentvolumeclaims"
      })
  void aFailedReadOfAnEssentialObjectGivesNoView(String read) {
    server.refuse(read, "not now");
    assertThatThrownBy(api::observe)
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("not now");
  }

  @Test
  void aFailedListOfBackupsIsUnknownAndNotEmpty() {
    assertThat(api.observe().helpers().backups()).contains(List.of());
    server.refuse("list coxswain.dev/storebackups", "not now");
    assertThat(api.observe().helpers().backups()).isNotPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "Pod, config-0, PLAINTEXT, false",
    "Pod, config-0, TLS, true",
    "PersistentVolumeClaim, data-config-0, PLAINTEXT, false",
    "PersistentVolumeClaim, data-config-0, BOTH, true"
  })
  void secretsAreReadWithoutSpecTlsOnlyWhileMembersAcceptTls(
      String kind, String name, String transport, boolean read) {
    server.apply(
        """
        apiVersion: v1
        kind: %s
        metadata:
          name: %s
          namespace: demo
          labels: %s
          annotations: {coxswain.dev/transport: %s}
        spec: {}
        """
            .formatted(kind, name, MEMBER_LABELS, transport));
    api.observe();
    assertThat(server.rights().contains("get /secrets")).isEqualTo(read);
  }

  /// Unread, it would be applied over another owner's Service, and stay after a rejected restore.
  @Test
  void theServiceOfRestoresIsReadBeforeTheFirstRestoreHasStarted() {
    server.refuse("get /services", "not now");
    assertThat(api.observe().unreadable())
        .containsKey(new ObjectView.Key("Service", "config-restore"));
  }
}
