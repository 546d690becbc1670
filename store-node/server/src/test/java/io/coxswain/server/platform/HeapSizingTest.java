package io.coxswain.server.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeapSizingTest {
  private static List<String> freePercent() {
    return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio")
        .map(option -> Jvm.options().getVMOption(option).getValue())
        .toList();
  }

  @Test
  void overlappingChangesEndWithTheConfiguredValues() {
    HeapSizing.ROOMY.setActive(false); // An earlier test may have stopped a member that was pacing.
    List<String> configured = freePercent();

    HeapSizing.ROOMY.setActive(true);
    HeapSizing.TIGHT.setActive(true);
    assertThat(freePercent()).containsExactly("78", "90");

    HeapSizing.ROOMY.setActive(false);
    assertThat(freePercent()).containsExactly("40", "50");

    HeapSizing.TIGHT.setActive(false);
    assertThat(freePercent()).isEqualTo(configured);
  }
}
