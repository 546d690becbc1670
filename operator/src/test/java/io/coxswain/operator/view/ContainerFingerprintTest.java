package io.coxswain.operator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import org.junit.jupiter.api.Test;

/// When is a container another one?
class ContainerFingerprintTest {
  private static Container container(String image, String memory) {
    return new ContainerBuilder()
        .withImage(image)
        .withNewResources()
        .addToLimits("memory", new Quantity(memory))
        .endResources()
        .build();
  }

  @Test
  void amountsAreComparedNotTheirSpelling() {
    String mark = ContainerFingerprint.of(container("store:1", "1.5Gi"));
    assertThat(ContainerFingerprint.of(container("store:1", "1536Mi"))).isEqualTo(mark);
    assertThat(ContainerFingerprint.of(container("store:1", "1610612736"))).isEqualTo(mark);
    assertThat(ContainerFingerprint.of(container("store:1", "1Gi"))).isNotEqualTo(mark);
    assertThat(ContainerFingerprint.of(container("store:2", "1.5Gi"))).isNotEqualTo(mark);
  }
}
