package io.coxswain.operator.storeclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import org.junit.jupiter.api.Test;

class TuningWireTest {
  @Test
  void harmfulFindingsComeFirstAndNoCauseIsCutOff() {
    Assessment.Builder wire =
        Assessment.newBuilder()
            .addFindings(finding("NetworkSlow", true))
            .addFindings(finding("SlowDisk", false));
    for (int i = 0; i < 20; i++) {
      wire.addFurtherFindings(finding("NetworkSlow", true));
    }
    assertThat(TuningWire.toTuning(wire.build()).findings())
        .hasSize(16)
        .last()
        .extracting(Tuning.Finding::cause)
        .isEqualTo("SlowDisk");
  }

  private static Finding finding(String cause, boolean harmful) {
    return Finding.newBuilder().setCause(cause).setHarmful(harmful).build();
  }
}
