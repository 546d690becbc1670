package io.coxswain.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.TlsSpecBuilder;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificatesReadyTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);

  private String message() {
    ModelWorld world = new ModelWorld(cluster);
    // Authorities are stored before they sign, and seen before they are used.
    for (int pass = 0; pass < 3; pass++) {
      assertThat(world.settle()).isTrue();
    }
    return ModelViews.condition(cluster.status, "CertificatesReady").message();
  }

  /// Whoever wants to close the port to them has to know.
  @Test
  void whoStillComesWithoutTlsIsNamed() {
    cluster.tls = TlsSpecBuilder.builder().allowPlaintext(true).build();
    assertThat(message()).contains("none has connected");
    cluster.members.get(1).plaintextClients = List.of("10.0.0.8", "10.0.0.9");
    assertThat(message()).endsWith("for example from 10.0.0.8, 10.0.0.9");
  }

  @Test
  void certificatesThatExpireDuringAPauseAreReported() {
    cluster.tls = TlsSpecBuilder.builder().allowPlaintext(true).build();
    assertThat(message()).contains("valid until");
    cluster.paused = true;
    assertThat(after(Duration.ofDays(100)).status()).isEqualTo("True");
    assertThat(after(Duration.ofDays(19).plusHours(23)).message())
        .contains("expires at", "spec.paused");
    Condition expired = after(Duration.ofDays(1));
    assertThat(expired.status()).isEqualTo("False");
    assertThat(expired.message()).contains("expired at");
    cluster.paused = false;
    assertThat(message()).contains("valid until");
  }

  private Condition after(Duration time) {
    cluster.advance(time.toMillis());
    new ModelWorld(cluster).pass();
    return ModelViews.condition(cluster.status, "CertificatesReady");
  }
}
