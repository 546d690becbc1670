package io.coxswain.server.cluster.timing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.coxswain.server.base.platform.SystemFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunQueueMeterTest {
  private static final long MILLI = 1_000_000;

  private long nowNanos;
  private long waitedNanos;
  private final RunQueueMeter meter =
      new RunQueueMeter(_ -> ("7 " + waitedNanos + " 9\n").getBytes(US_ASCII));

  private void wake(long lateMillis, long waitedMillis) {
    nowNanos += (10 + lateMillis) * MILLI;
    waitedNanos += waitedMillis * MILLI;
    meter.onWakeUp(nowNanos, lateMillis * MILLI);
  }

  @Test
  void aPauseCountsOnlyAsFarAsItWasSpentOnARunQueue() {
    for (int i = 0; i < 1000; i++) {
      wake(10, 10);
    }
    assertThat(meter.cpuWaitShare()).isCloseTo(0.5, within(0.01));
    wake(300, 300);
    wake(2000, 0);
    assertThat(meter.cpuWaitPeaks(nowNanos).orElseThrow().getLongestMillis()).isEqualTo(300);
  }

  @Test
  void theRestOfAPauseCountsAsStopped() {
    for (int i = 0; i < 20; i++) {
      wake(990, 990);
      wake(990, 490);
    }
    assertThat(meter.cpuWaitShare()).isCloseTo(0.74, within(0.02));
    assertThat(meter.frozenTimeShare()).isCloseTo(0.25, within(0.02));
  }

  @Test
  void oneLongStopIsNotAHighShare() {
    for (int i = 0; i < 3000; i++) {
      wake(0, 0);
    }
    wake(5064, 1358);
    assertThat(meter.frozenTimeShare()).isBetween(0.02, 0.05);
  }

  @Test
  void theStopsOfASettlingMemberDoNotCount() {
    meter.setSettling(true);
    for (int i = 0; i < 40; i++) {
      wake(990, 490);
    }
    assertThat(meter.frozenTimeShare()).isZero();
  }

  @Test
  void theWaitsOfASettlingMemberAreForgotten() {
    meter.setSettling(true);
    wake(0, 0);
    wake(300, 300);
    assertThat(meter.cpuWaitPeaks(nowNanos).orElseThrow().getCount()).isOne();
    meter.setSettling(false);
    assertThat(meter.cpuWaitPeaks(nowNanos).orElseThrow().getCount()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0 0 0\n", "1 many 3\n"})
  void aKernelWithoutStatisticsGivesNoEvidence(String text) {
    RunQueueMeter blind = new RunQueueMeter(_ -> text.getBytes(US_ASCII));
    blind.onWakeUp(0, 0);
    assertThat(blind.cpuWaitPeaks(0)).isEmpty();
  }

  @Test
  void readsTheStatisticsOfThisKernel() {
    RunQueueMeter real = new RunQueueMeter(new SystemFiles());
    real.onWakeUp(0, 0);
    assertThat(real.cpuWaitPeaks(0)).isPresent();
  }
}
