package io.coxswain.server.limits.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryPlanTest {
  private static final long MIB = 1L << 20;

  /// Code, classes and stacks.
  private static final long JVM_MIB = 150;

  @ParameterizedTest(name = "{0} MiB")
  @CsvSource(
      textBlock =
          """
          # limit, heap, direct, RocksDB
              384,   79,     64,      64
              512,  190,     64,      64
              768,  352,     96,      96
             2048, 1167,    256,     256
             8192, 5542,    512,    1024
            32768, 26767,   512,    1024
            65536, 31744,   512,    1024
          """)
  void thePartsFitTheLimit(long limit, long heap, long direct, long rocks) {
    MemoryPlan plan = MemoryPlan.forLimit(limit);

    assertThat(plan).isEqualTo(MemoryPlan.of(limit * MIB, heap * MIB, direct * MIB));
    assertThat(plan.rocksDbBytes()).isEqualTo(rocks * MIB);
    long heapWithTables = plan.heapBytes() * 11 / 10;
    assertThat(heapWithTables + plan.directBytes() + plan.rocksDbBytes() + JVM_MIB * MIB)
        .isLessThanOrEqualTo(plan.limitBytes() - plan.headroomBytes() + MIB);
  }

  @Test
  void onlyLimitsBelow342MibAreOvercommitted() {
    for (long limit = 64; limit <= 16_384; limit++) {
      assertThat(MemoryPlan.forLimit(limit).peakProcessBytes() > limit * MIB)
          .as("%d MiB", limit)
          .isEqualTo(limit < 342);
    }
  }

  @Test
  void aQuarterOfTheHeapIsLeftToTheCollector() {
    MemoryPlan plan = MemoryPlan.DEFAULT;
    long shares = 0;
    for (Share share : Share.values()) {
      shares += share.bytesMax(plan);
    }
    assertThat(shares).isLessThanOrEqualTo(plan.heapBytes() * 3 / 4);
  }

  @Test
  void largeArraysTakeWholeRegions() {
    MemoryPlan plan = MemoryPlan.DEFAULT;
    assertThat(plan.heapFootprint(1000)).isEqualTo(1000);
    assertThat(plan.heapFootprint(600 << 10)).isEqualTo(MIB);
    assertThat(plan.heapFootprint(MIB + 1)).isEqualTo(2 * MIB);
    assertThat(MemoryPlan.of(8192 * MIB, 4096 * MIB, 512 * MIB).heapFootprint(MIB))
        .isEqualTo(2 * MIB);
  }
}
