package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.operator.view.OwnContainer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@EndToEnd(
    "Members use certificates from cert-manager and from a Secret, and changing the issuer fails no"
        + " request.")
class CertManagerTest {
  private static final String NAME = "issued";
  private static final String SPEC =
      """
      storage: {size: 1Gi}
      tls:
        server: {issuerRef: {name: company}}
        peer: {secretName: my-peers}
        clientCASecretName: company
        authorityTrustDelay: 2m
      auth:
        users:
        - {name: shop, permissions: [{prefix: shop/}]}
        - {name: load, root: true}
      """;

  @Test
  void certificatesComeFromOthers() throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        CertManager certManager = new CertManager();
        StoreUnderTest store = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, NAME, SPEC)) {
      statusLeadsToWhatIsMissing(store, certManager);
      store.await("it is ready", status -> StoreUnderTest.is(status, "Ready", "True"));

      certManager.certificate("team", "company", "commonName: shop, usages: [client auth]");
      EtcdctlPod team = new EtcdctlPod(kubernetes, NAME).with("team");
      assertThat(team.run("put", "shop/a", "1")).isEqualTo("OK\n");
      assertThatThrownBy(() -> team.run("put", "other", "1"))
          .hasMessageContaining("permission denied");

      certManager.authority("successor");
      AuthorityChange.refusesNobody(
          store,
          () -> ClientCertificate.of(kubernetes, TestBed.NAMESPACE, NAME, NAME + "-user-load"),
          () ->
              store.patch(
                  """
                  {"spec": {"tls": {"server": {"issuerRef": {"name": "successor"}},
                    "peer": {"secretName": null, "issuerRef": {"name": "successor"}}}}}
                  """));
      assertThat(store.pods())
          .allMatch(pod -> OwnContainer.status(pod).orElseThrow().getRestartCount() == 0);
      // Only new connections between members show the new certificates.
      store.patch("{\"spec\":{\"replicas\":5}}");
      store.awaitSettled(5);
    }
  }

  private static void statusLeadsToWhatIsMissing(StoreUnderTest store, CertManager certManager) {
    String peers = "%s-peers.%s.svc".formatted(NAME, TestBed.NAMESPACE);
    awaitMessage(store, "Secret my-peers does not exist");
    certManager.authority("company");
    certManager.certificate("my-peers", "company", "dnsNames: [%s]".formatted(peers));
    awaitMessage(store, "lacks the DNS names *." + peers);
    certManager.certificate(
        "my-peers", "company", "dnsNames: [%s, '*.%s']".formatted(peers, peers));
  }

  private static void awaitMessage(StoreUnderTest store, String words) {
    store.await(
        words,
        status ->
            StoreUnderTest.condition(status, "CertificatesReady")
                .filter(found -> found.message().contains(words))
                .isPresent());
  }
}
