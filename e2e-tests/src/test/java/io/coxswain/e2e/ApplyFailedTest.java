package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.raft.Entry;
import io.coxswain.server.storage.wal.PoisonEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

@EndToEnd("The runbook brings a cluster back from an entry that no member can apply.")
class ApplyFailedTest {
  private static final String PAGE = "docs/runbooks/apply-failed.md";

  @Test
  void theRunbookIsRight() throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "config", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      assertThat(store.etcdctl("put", "k", "acknowledged").ok()).contains("OK");
      store.patch("{\"spec\":{\"replicas\":0}}");
      TestBed.type("kubectl wait pod config-0 config-1 config-2 --for=delete --timeout=5m");
      Entry poison =
          PoisonEntry.append(
              store.volumes().stream()
                  .map(claim -> TestBed.dataDirectory(kubernetes, claim))
                  .toList());
      store.patch("{\"spec\":{\"replicas\":3}}");

      String entry = "{index: %d, term: %d}".formatted(poison.index(), poison.term());
      store.await("the failed entry in Stalled", status -> stalledWith(status, entry));
      Runbook.follow(PAGE, "## On Kubernetes", Map.of("{index: 1234, term: 5}", entry));

      store.awaitSettled(3);
      assertThat(store.etcdctl("get", "k", "--print-value-only").ok()).contains("acknowledged");
      assertThat(store.etcdctl("get", "poison").ok()).isBlank();
      kubernetes.resources(StoreTask.class).inNamespace(TestBed.NAMESPACE).delete();
    }
  }

  private static boolean stalledWith(StoreClusterStatus status, String words) {
    return StoreUnderTest.condition(status, "Stalled")
        .filter(found -> found.status().equals("True") && found.message().contains(words))
        .isPresent();
  }
}
