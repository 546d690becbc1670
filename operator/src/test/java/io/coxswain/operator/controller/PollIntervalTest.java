package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollIntervalTest {
  @ParameterizedTest
  @CsvSource({"1, 8000, 10000", "300, 8000, 10000", "900, 24000, 30000", "3000, 80000, 100000"})
  void growsWithALargeFleetAndSpreadsItsPolls(int clusters, long shortest, long longest) {
    var random = new Random(1);

    var millis =
        LongStream.generate(() -> PollInterval.forClusterCount(clusters, random).toMillis())
            .limit(1000)
            .summaryStatistics();

    assertThat(millis.getMin()).isBetween(shortest, shortest + 500);
    assertThat(millis.getMax()).isBetween(longest - 500, longest);
  }
}
