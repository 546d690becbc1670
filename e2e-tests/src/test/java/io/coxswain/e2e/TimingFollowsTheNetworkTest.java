package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.harness.SpeedTargets;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

@EndToEnd("80 ms of delay raises both timeouts within 60 s, and the status says why.")
class TimingFollowsTheNetworkTest {
  private static final int DELAY_MILLIS = 80;
  private static final Duration RAISED_WITHIN = Duration.ofSeconds(60);

  @Test
  void slowLinksRaiseTheTimeouts() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes,
                TestBed.NAMESPACE,
                "tempo",
                "replicas: 3\nstorage: {size: 1Gi}\ntiming: {mode: Auto}")) {
      TimingStatus before =
          Objects.requireNonNull(
              store
                  .await("timing in status", status -> status.timing() != null && settled(status))
                  .timing());
      try (Load load = Load.start(2, store::endpoints);
          SlowLinks slow = SlowLinks.of(DELAY_MILLIS)) {
        assertThat(slow.roundTripMillis()).isEqualTo(2 * DELAY_MILLIS);
        long began = System.nanoTime();
        TimingStatus after =
            Objects.requireNonNull(
                store
                    .await(
                        "heartbeat >= %d ms and a longer election timeout"
                            .formatted(slow.roundTripMillis()),
                        status ->
                            status.timing() != null
                                && status.timing().heartbeatMillis() >= slow.roundTripMillis()
                                && status.timing().electionMillis() > before.electionMillis())
                    .timing());
        SpeedTargets.OF_THIS_RUN.atMost(
            "time until the timeouts rise",
            Duration.ofNanos(System.nanoTime() - began),
            RAISED_WITHIN,
            RAISED_WITHIN.multipliedBy(4));
        assertThat(after.electionMillis()).isGreaterThanOrEqualTo(10 * slow.roundTripMillis());
        // On a busy machine, stalls can decide the timeout instead of the round trip.
        assertThat(after.reason())
            .startsWith("election timeout %d ms: ".formatted(after.electionMillis()))
            .containsAnyOf("round trip from tempo-", "for up to", "a margin above");
        assertThat(load.stop().violations()).as(store::describe).isEmpty();
      }
    }
  }

  private static boolean settled(StoreClusterStatus status) {
    return StoreUnderTest.is(status, "Available", "True") && "3/3".equals(status.ready());
  }
}
