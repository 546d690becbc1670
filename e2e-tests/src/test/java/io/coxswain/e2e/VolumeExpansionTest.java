package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Needs the StorageClass `slow-resize` of the strict cluster.
@EndToEnd(
    "Volumes expand slowly without a restart, and a size that the provider rejects can be reverted"
        + " or migrated to.")
class VolumeExpansionTest {
  private static final Pattern QUOTA = Pattern.compile("\"dbSizeQuota\":(\\d+)");

  private final KubernetesClient kubernetes = TestBed.connect();

  @AfterEach
  void disconnect() {
    kubernetes.close();
  }

  @Test
  void newMembersGetTheExpandedSizeAndQuota() {
    try (StoreUnderTest store = create("expanded", 3)) {
      List<String> claims = store.claimUids();
      List<String> pods = store.podUids();
      long quota = quotas(store).getFirst();

      try (Load load = Load.start(2, store::endpoints)) {
        resize(store, "2Gi");
        store.awaitReason("VolumesReady", "Resizing");
        awaitReady(store);
        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
        assertThat(history.acknowledgedWrites()).isPositive();
      }
      assertThat(store.claimUids()).isEqualTo(claims);
      assertThat(store.podUids()).isEqualTo(pods);
      long raised =
          Await.until(
                  "a higher quota on every member",
                  StoreUnderTest.PATIENCE,
                  () -> quotas(store),
                  quotas -> quotas.stream().allMatch(each -> each > quota))
              .getFirst();

      store.patch("{\"spec\":{\"replicas\":5}}");
      store.awaitSettled(5);
      assertThat(store.capacities()).hasSize(5).containsOnly(Quantity.parse("2Gi"));
      assertThat(quotas(store)).hasSize(5).containsOnly(raised);
    }
  }

  @Test
  void aRejectedSizeHasAWayBackAndAWayForward() {
    try (StoreUnderTest store = create("rejected", 1)) {
      store.etcdctl("put", "greeting", "ahoy").ok();
      List<String> claims = store.claimUids();

      resize(store, "8Ti");
      store.awaitReason("VolumesReady", "Resizing");
      resize(store, "1Gi");
      awaitReady(store);
      assertThat(store.claimUids()).isEqualTo(claims);

      resize(store, "8Ti");
      awaitReady(store);
      Await.until(
          "one volume of the new size",
          StoreUnderTest.PATIENCE,
          store::capacities,
          List.of(Quantity.parse("8Ti"))::equals);
      assertThat(store.claimUids()).doesNotContainAnyElementsOf(claims);
      assertThat(store.etcdctl("get", "greeting").ok()).contains("ahoy");
    }
  }

  private StoreUnderTest create(String name, int replicas) {
    StoreUnderTest store =
        StoreUnderTest.create(
            kubernetes,
            TestBed.NAMESPACE,
            name,
            "replicas: %d\nstorage: {size: 1Gi, storageClassName: slow-resize}"
                .formatted(replicas));
    store.awaitSettled(replicas);
    return store;
  }

  private static void resize(StoreUnderTest store, String size) {
    store.patch("{\"spec\":{\"storage\":{\"size\":\"%s\"}}}".formatted(size));
  }

  private static void awaitReady(StoreUnderTest store) {
    Long generation = store.resource().get().getMetadata().getGeneration();
    store.await(
        "ready with the current spec",
        status ->
            generation.equals(status.observedGeneration())
                && StoreUnderTest.is(status, "Ready", "True"));
  }

  private static List<Long> quotas(StoreUnderTest store) {
    return QUOTA
        .matcher(store.etcdctl("endpoint", "status", "--write-out=json").ok())
        .results()
        .map(found -> Long.parseLong(found.group(1)))
        .toList();
  }
}
