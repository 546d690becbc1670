package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkRttEstimatorTest {
  private static final double LOOPBACK_MILLIS = 0.03;

  private final Random random = new Random(5);
  private final LinkRttEstimator distance = new LinkRttEstimator();
  private long nowNanos;
  private double kernelMinimum = Double.MAX_VALUE;
  private double kernelSmoothed = LOOPBACK_MILLIS;

  /// Probes twice a second. The kernel's minimum never rises, as within its window of five minutes.
  ///
  /// @param kernelPath the part of `path` that the TCP connection covers; negative if the kernel's figures are not used
  private double after(int seconds, double path, double kernelPath, DoubleSupplier hostDelay) {
    for (int i = 0; i < 2 * seconds; i++) {
      nowNanos += 500_000_000;
      double late = hostDelay.getAsDouble();
      distance.recordEcho(nowNanos, nanos(path + late));
      if (kernelPath >= 0) {
        kernelMinimum = Math.min(kernelMinimum, kernelPath);
        kernelSmoothed +=
            (kernelPath + Math.min(40, path - kernelPath + late) - kernelSmoothed) / 8;
        distance.recordKernelRtt(nowNanos, nanos(kernelMinimum), nanos(kernelSmoothed));
      }
    }
    return distance.roundTripNanos().orElseThrow() / 1e6;
  }

  private static long nanos(double millis) {
    return Math.round(millis * 1e6);
  }

  private double busy() {
    return 0.1 + 3 * random.nextExponential();
  }

  @ParameterizedTest
  @CsvSource({"1, 20", "2, 200", "100, 1700"})
  void starvedProcessesOnOneHostAreLessThanAMillisecondApart(double least, double most) {
    for (int i = 0; i < 3; i++) {
      assertThat(after(3, LOOPBACK_MILLIS, LOOPBACK_MILLIS, () -> random.nextDouble(least, most)))
          .isEqualTo(LOOPBACK_MILLIS);
    }
    for (int i = 0; i < 300; i++) {
      assertThat(
              after(
                  1,
                  LOOPBACK_MILLIS,
                  LOOPBACK_MILLIS,
                  () -> random.nextBoolean() ? busy() : random.nextDouble(least, most)))
          .isEqualTo(LOOPBACK_MILLIS);
    }
  }

  @ParameterizedTest
  @CsvSource({"20, true", "80, true", "400, true", "5000, true", "20, false", "400, false"})
  void aStepIsFollowedWithinFifteenSeconds(double path, boolean direct) {
    after(30, LOOPBACK_MILLIS, direct ? LOOPBACK_MILLIS : -1, this::busy);
    assertThat(after(15, path, direct ? path : -1, this::busy)).isBetween(0.95 * path, path + 1);
    assertThat(after(3, LOOPBACK_MILLIS, direct ? LOOPBACK_MILLIS : -1, this::busy)).isLessThan(3);
  }

  @Test
  void aProxyThatPassesForADirectPathDoesNotHideTheDistance() {
    assertThat(after(15, 200, LOOPBACK_MILLIS, this::busy)).isBetween(200.0, 201.0);
  }

  @Test
  void theLateEchoesAfterAPauseDoNotDisplaceTheWindow() {
    after(15, 1, -1, () -> 0);
    nowNanos += 30_000_000_000L;
    for (int late = 30_000; late > 0; late -= 500) {
      distance.recordEcho(nowNanos, nanos(late));
    }
    assertThat(distance.roundTripNanos()).hasValue(nanos(1));
  }
}
