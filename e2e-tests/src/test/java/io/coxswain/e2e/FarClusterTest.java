package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.Test;

@EndToEnd(
    "With 400 ms between members, a cluster with TLS bootstraps, tunes its timeouts without a"
        + " restart, and completes a rolling update under load.")
class FarClusterTest {
  private static final String NAME = "pacific";
  private static final String SPEC =
      "replicas: 3\nstorage: {size: 1Gi}\ntls: {}\nupdate: {minStableSeconds: 5}";

  @Test
  void bootstrapsAndIsUpdated() {
    try (KubernetesClient kubernetes = TestBed.connect();
        SlowLinks slow = SlowLinks.of(200);
        StoreUnderTest store = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, NAME, SPEC)) {
      store.awaitSettled(3);
      List<String> first = store.podUids();
      store.await(
          "an election timeout for the distance",
          status ->
              status.timing() != null
                  && status.timing().electionMillis() >= 5 * slow.roundTripMillis()
                  && isUpToDate(status));

      ClientCertificate client = ClientCertificate.of(kubernetes, TestBed.NAMESPACE, NAME);
      try (Load load = Load.start(2, store::endpoints, client::connect)) {
        load.awaitMoreWrites(10);
        load.assertNoFailures(store::describe);
        assertThat(store.podUids()).as("pods after the change of the timeouts").isEqualTo(first);

        store.patch("{\"spec\": {\"pod\": {\"env\": [{\"name\": \"ZONE\", \"value\": \"far\"}]}}}");
        Await.until(
            "new pods for all members",
            StoreUnderTest.PATIENCE,
            store::podUids,
            now -> now.size() == 3 && now.stream().noneMatch(first::contains));
        store.await("the end of the rolling update", FarClusterTest::isUpToDate);

        load.awaitMoreWrites(10);
        assertThat(load.stop().violations()).as(store::describe).isEmpty();
      }
    }
  }

  private static boolean isUpToDate(StoreClusterStatus status) {
    return StoreUnderTest.is(status, "MembersUpToDate", "True")
        && StoreUnderTest.is(status, "Progressing", "False")
        && "3/3".equals(status.ready());
  }
}
