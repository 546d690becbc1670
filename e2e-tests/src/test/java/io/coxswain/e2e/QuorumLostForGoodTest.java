package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Objects;
import org.junit.jupiter.api.Test;

@EndToEnd("The runbook recovers a cluster that lost two of three volumes.")
class QuorumLostForGoodTest {
  private static final String PAGE = "docs/runbooks/quorum-lost.md";

  @Test
  void theRunbookIsRight() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "config", "replicas: 3\nstorage: {size: 1Gi}")) {
      String before = String.valueOf(store.awaitSettled(3).clusterId());
      assertThat(store.etcdctl("put", "k", "v0").ok()).contains("OK");
      TestBed.type("kubectl delete pvc data-config-0 data-config-1 --wait=false");
      TestBed.type("kubectl delete pod config-0 config-1");
      store.await("a quorum that cannot return", status -> is(status, "Stalled", "True"));
      assertThat(TestBed.type("kubectl get stc config")).contains("QuorumLost");
      assertThat(TestBed.type("kubectl coxswain status -A"))
          .containsPattern("config .* QuorumLost");
      assertThat(TestBed.type("kubectl coxswain status config"))
          .containsIgnoringWhitespaces("kubectl coxswain recover config");

      for (String command : Runbook.commands(PAGE, "## On Kubernetes")) {
        String told = TestBed.type(command);
        if (command.contains("coxswain recover")) {
          assertThat(told)
              .contains("the cluster was recovered from config-2", "has 3 healthy members");
          assertThat(store.awaitSettled(3)).matches(now -> is(now, "DataLossPossible", "True"));
        }
      }
      StoreClusterStatus after =
          store.await("an accepted loss", status -> is(status, "DataLossPossible", "False"));
      assertThat(Objects.requireNonNull(after.clusterId())).isNotEqualTo(before);
      assertThat(store.etcdctl("get", "k", "--print-value-only").ok()).contains("v0");
      kubernetes.resources(StoreTask.class).inNamespace(TestBed.NAMESPACE).delete();
    }
  }

  private static boolean is(StoreClusterStatus status, String type, String value) {
    return StoreUnderTest.condition(status, type)
        .filter(condition -> condition.status().equals(value))
        .isPresent();
  }
}
