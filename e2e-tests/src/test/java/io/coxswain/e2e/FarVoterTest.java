package io.coxswain.e2e;

import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.harness.SpeedTargets;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@EndToEnd(
    "A voter behind a 5 s link is excluded from tuning, and still completes a quorum when the"
        + " leader is partitioned.")
class FarVoterTest {
  @Test
  void isLeftOutUntilItIsNeeded() throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "far", "replicas: 3\nstorage: {size: 1Gi}")) {
      String leader =
          Objects.requireNonNull(Objects.requireNonNull(store.awaitSettled(3).leader()).name());
      List<String> pods = Stream.of(leader, "far-0", "far-1", "far-2").distinct().toList();
      try (Affliction _ = Affliction.of(pods.get(2), "relay --delay 2500")) {
        TimingStatus timing =
            Objects.requireNonNull(
                store
                    .await(
                        "a voter left out",
                        status ->
                            status.timing() != null
                                && pods.get(2).equals(status.timing().leftOut()))
                    .timing());
        SpeedTargets.OF_THIS_RUN.atMost(
            "election timeout without the far voter, in ms", timing.electionMillis(), 4999, 49_999);
        System.out.println(store.awaitReason("HeartbeatHealthy", "NetworkSlow"));
        String good = "--endpoints=" + store.pod(pods.get(1)).getStatus().getPodIP() + ":2379";
        try (Affliction _ = Affliction.of(leader, "relay --delay 3600000")) {
          long began = System.nanoTime();
          Await.until(
              "a write",
              StoreUnderTest.PATIENCE,
              () ->
                  Commands.run(
                      TestBed.etcdctl(), good, "--command-timeout=20s", "put", "key", "value"),
              answer -> answer.exitCode() == 0);
          System.out.println("written after " + Duration.ofNanos(System.nanoTime() - began));
          store.await(
              "a timing for the far one",
              status -> status.timing() != null && status.timing().electionMillis() == 50_000);
        }
      }
    }
  }
}
