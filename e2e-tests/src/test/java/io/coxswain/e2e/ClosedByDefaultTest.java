package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;

@EndToEnd("A store opens only when its spec asks for that, and not when a field is missing.")
class ClosedByDefaultTest {
  private static final String NAME = "closed";
  private static final String CLOSED =
      """
      {"spec": {"tls": {"allowPlaintext": true},
                "auth": {"users": [{"name": "app", "permissions": [{"prefix": "app/"}]}]}}}
      """;

  @Test
  void onlyExplicitValuesOpenTheStore() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes,
                TestBed.NAMESPACE,
                NAME,
                "replicas: 1\nstorage: {size: 1Gi}\nplaintext: false")) {
      assertThat(store.awaitReason("Ready", "TransportNotChosen"))
          .contains("spec.tls", "spec.plaintext");

      store.patch(CLOSED);
      store.awaitReason("AuthReady", "AuthEnabled");
      store.awaitSettled(1);
      requireClosed(kubernetes, store);

      store.patch("{\"spec\":{\"auth\":null}}");
      store.awaitReason("Ready", "AuthKept");
      requireClosed(kubernetes, store);

      store.patch("{\"spec\":{\"tls\":null,\"plaintext\":true}}");
      store.awaitReason("Ready", "TlsKept");
      requireClosed(kubernetes, store);

      store.patch(CLOSED);
      store.awaitReason("AuthReady", "AuthEnabled");
      requireClosed(kubernetes, store);

      store.patch("{\"spec\":{\"auth\":{\"enabled\":false}}}");
      store.awaitReason("AuthReady", "AuthPrepared");
      assertThat(store.etcdctl("get", "app/key").ok()).contains("app/key");
    }
  }

  private static void requireClosed(KubernetesClient kubernetes, StoreUnderTest store) {
    String member = store.endpoints().getFirst();
    ClientCertificate.of(kubernetes, TestBed.NAMESPACE, NAME, NAME + "-user-app")
        .put(member, "app/key");
    assertThat(store.etcdctl("get", "app/key").text()).contains("user name is empty");
    String peer = member.replaceFirst(":2379$", ":2380");
    assertThat(
            Commands.run("curl", "--silent", "--noproxy", "*", "http://" + peer + "/members")
                .exitCode())
        .as("the exit code of a plaintext request to the peer port")
        .isNotZero();
  }
}
