package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.storage.rocks.SilentCorruption;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@EndToEnd("The operator removes a member whose data differs, and keeps its volume.")
class DataDiffersTest {
  private static final String PAGE = "docs/runbooks/data-differs.md";
  private static final String SPEC =
      "replicas: 3\nstorage: {size: 1Gi}\nstore: {corruptionCheckInterval: 1m}";

  @Test
  void writesResumeWithoutAPersonAndTheRunbookBringsTheMemberBack() throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, "config", SPEC)) {
      store.awaitSettled(3);
      assertThat(store.etcdctl("put", "k", "value").ok()).contains("OK");
      List<String> claims = store.claimUids();
      store.patch("{\"spec\":{\"replicas\":0}}");
      TestBed.type("kubectl wait pod config-0 config-1 config-2 --for=delete --timeout=5m");
      SilentCorruption.changeFirstValue(TestBed.dataDirectory(kubernetes, "data-config-1"));
      store.patch("{\"spec\":{\"replicas\":3}}");

      assertThat(store.awaitReason("Ready", "VolumeKept"))
          .contains("data-config-1", "only correct copy");
      store.await("Available", status -> StoreUnderTest.is(status, "Available", "True"));
      assertThat(store.claimUids()).containsExactlyInAnyOrderElementsOf(claims);

      Runbook.follow(PAGE, "## The operator has removed the member", Map.of());
      store.awaitSettled(3);
      assertThat(store.etcdctl("get", "k", "--print-value-only").ok().strip()).isEqualTo("value");
      assertThat(store.etcdctl("put", "k", "again").ok()).contains("OK");
    }
  }
}
