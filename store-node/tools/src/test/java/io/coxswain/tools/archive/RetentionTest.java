package io.coxswain.tools.archive;

import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs [RetentionHistories].
class RetentionTest {
  static LongStream seeds() {
    return new Random(1).longs(50);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void gapSnapshotsAreBoundedAndDisplaceNoScheduledOne(long seed) {
    new RetentionHistories().accept(seed);
  }
}
