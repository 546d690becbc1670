package io.coxswain.server.base.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeapSizingTest {
  private static List<String> freePercent() {
    return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio")
        .map(option -> Jvm.diagnosticBean().getVMOption(option).getValue())
        .toList();
  }

  @Test
  void overlappingChangesEndWithTheConfiguredValues() {
    HeapSizing.ROOMY.setActive(false); // An earlier test may have stopped a member that was pacing.
    List<String> configured = freePercent();

    HeapSizing.ROOMY.setActive(true, 100 << 20);
    HeapSizing.TIGHT.setActive(true, 100 << 20);
    assertThat(freePercent()).containsExactly("78", "85");

    HeapSizing.ROOMY.setActive(true, 400 << 20);
    assertThat(freePercent()).as("a large heap stops growing").containsExactly("40", "85");

    HeapSizing.ROOMY.setActive(false);
    assertThat(freePercent()).containsExactly("40", "62");

    HeapSizing.TIGHT.setActive(false);
    assertThat(freePercent()).isEqualTo(configured);
  }
}
