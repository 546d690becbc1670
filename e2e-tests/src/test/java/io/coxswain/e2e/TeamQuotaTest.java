package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.harness.SpeedTargets;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@EndToEnd(
    "The status quotes a ResourceQuota's rejection, and the cluster forms once the quota allows"
        + " it.")
class TeamQuotaTest {
  private static final Duration TOLD_WITHIN = Duration.ofSeconds(30);

  @AfterEach
  void liftTheQuota() {
    TestBed.type("kubectl delete quota team --ignore-not-found");
  }

  @Test
  void whatAQuotaRefusesStandsInStatus() {
    try (KubernetesClient kubernetes = TestBed.connect()) {
      int others = kubernetes.pods().inNamespace(TestBed.NAMESPACE).list().getItems().size();
      TestBed.type("kubectl create quota team --hard=pods=" + (others + 2));
      try (StoreUnderTest store =
          StoreUnderTest.create(
              kubernetes, TestBed.NAMESPACE, "crowded", "replicas: 3\nstorage: {size: 1Gi}")) {
        Condition told =
            hindered(
                    store.await(
                        "status tells of the quota", status -> hindered(status).isPresent()))
                .orElseThrow();
        // All pods are asked for at once: any of them may be the one too many.
        assertThat(told.message()).containsPattern("crowded-[012]: .*exceeded quota: team");
        SpeedTargets.OF_THIS_RUN.atMost(
            "time until the status reports the quota",
            Duration.between(refusedAt(kubernetes), Instant.parse(told.lastTransitionTime())),
            TOLD_WITHIN,
            TOLD_WITHIN.multipliedBy(4));

        TestBed.type("kubectl delete quota team");
        store.awaitSettled(3);
      }
    }
  }

  private static Optional<Condition> hindered(StoreClusterStatus status) {
    return StoreUnderTest.condition(status, "Degraded")
        .filter(condition -> condition.reason().equals("PodsHindered"));
  }

  /// Events outlive what they are about.
  private static Instant refusedAt(KubernetesClient kubernetes) {
    String set =
        Objects.requireNonNull(
                kubernetes
                    .apps()
                    .statefulSets()
                    .inNamespace(TestBed.NAMESPACE)
                    .withName("crowded")
                    .get())
            .getMetadata()
            .getUid();
    return kubernetes
        .v1()
        .events()
        .inNamespace(TestBed.NAMESPACE)
        .withField("involvedObject.uid", set)
        .withField("reason", "FailedCreate")
        .list()
        .getItems()
        .stream()
        .map(event -> Instant.parse(event.getFirstTimestamp()))
        .min(Instant::compareTo)
        .orElseThrow();
  }
}
