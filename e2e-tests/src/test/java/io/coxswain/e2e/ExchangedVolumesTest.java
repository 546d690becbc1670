package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The storage class of the test bed can't grow volumes.
@EndToEnd("A volume migration keeps at least three full copies and loses no write.")
class ExchangedVolumesTest {
  @Test
  void largerVolumesOfAClassThatCannotGrowThem() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "exchanged", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      List<String> before = store.claimUids();
      try (Load load = Load.start(2, store::endpoints);
          StatusDiary diary = StatusDiary.of(store.resource())) {
        TestBed.type(
            "kubectl patch stc exchanged --type=merge"
                + " --patch='{\"spec\":{\"storage\":{\"size\":\"2Gi\"}}}'");
        store.await("being exchanged", status -> StoreUnderTest.is(status, "Ready", "False"));
        TestBed.type("kubectl wait stc exchanged --for=condition=Ready --timeout=10m");
        assertThat(diary.entries())
            .extracting(StoreClusterStatus::votingMembers)
            .as("full copies")
            .allMatch(voters -> Objects.requireNonNullElse(voters, 3) >= 3);

        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
        assertThat(history.acknowledgedWrites()).isPositive();
      }
      Await.until(
          "the spare member's volume is gone",
          StoreUnderTest.PATIENCE,
          store::volumes,
          left -> left.size() == 3);
      assertThat(store.claimUids()).doesNotContainAnyElementsOf(before);
      assertThat(store.capacities()).hasSize(3).containsOnly(Quantity.parse("2Gi"));
    }
  }
}
