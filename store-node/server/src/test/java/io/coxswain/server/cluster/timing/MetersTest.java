package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.server.base.world.FakeClock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MetersTest {
  private static final long MILLI = 1_000_000L;

  private final FakeClock clock = new FakeClock();

  @Test
  void aRarePauseCountsForTheTimeItTook() {
    PauseMonitor meter = new PauseMonitor(clock, _ -> new byte[0]);
    for (int minute = 0; minute < 4; minute++) {
      for (int i = 0; i < 6000; i++) {
        wakeLate(meter, 0);
      }
      wakeLate(meter, 400 * MILLI);
    }
    // Four wakings of 24 004, but 1.6 s of 421.6 s: well within the 99.9th percentile by time.
    assertThat(meter.pauseStats().p999Nanos()).isEqualTo(400 * MILLI);
    assertThat(meter.pauseStats().p50Nanos()).isLessThan(MILLI);
    assertThat(meter.peaks(clock.nanoTime()).getRecurringMillis()).isEqualTo(400);
  }

  @Test
  void theTimeItTakesToStartIsNoPause() {
    PauseMonitor meter = new PauseMonitor(clock, _ -> new byte[0]);
    clock.advanceSeconds(2);
    assertThat(meter.recordWakeUp()).isZero();
    assertThat(meter.pauseStats().maxNanos()).isZero();
  }

  @Test
  void aStallThatSpansSeveralThrottledPeriodsIsAPauseOfTheLeader() {
    PauseMonitor meter = new PauseMonitor(clock, _ -> new byte[0]);
    StallLog log = new StallLog(meter::pausedNanos);
    wakeLate(meter, 0);
    for (int period = 0; period < 3; period++) {
      wakeLate(meter, 950 * MILLI);
      wakeLate(meter, 0);
    }
    log.onQuorumResponse(clock.nanoTime(), 2900 * MILLI);
    for (int i = 0; i < 300; i++) {
      wakeLate(meter, 0);
    }
    log.onQuorumResponse(clock.nanoTime(), 1000 * MILLI);

    assertThat(log.stalls(clock.nanoTime()))
        .extracting(WriteStall::getKind)
        .containsExactly(WriteStall.Kind.QUORUM_GAP, WriteStall.Kind.LEADER_PAUSE);
  }

  @Test
  void theMonitorWakesLessOftenOnlyWhileItSeesNeitherPausesNorDelays() {
    PauseMonitor meter = new PauseMonitor(clock, _ -> new byte[0]);
    assertThat(periodAfter(meter, 10, 0)).isEqualTo(40 * MILLI);
    assertThat(periodAfter(meter, 50, 2 * MILLI)).isEqualTo(10 * MILLI);
    assertThat(periodAfter(meter, 200, 0)).isEqualTo(40 * MILLI);
    assertThat(periodAfter(meter, 1, 25 * MILLI)).isEqualTo(10 * MILLI);
    assertThat(periodAfter(meter, 29_999, 0)).isEqualTo(10 * MILLI);
    assertThat(periodAfter(meter, 1, 0)).isEqualTo(40 * MILLI);
  }

  private long periodAfter(PauseMonitor meter, int wakeUps, long lateNanos) {
    for (int i = 0; i < wakeUps; i++) {
      wakeLate(meter, lateNanos);
    }
    return meter.nextDeadlineNanos() - clock.nanoTime();
  }

  private void wakeLate(PauseMonitor meter, long nanos) {
    clock.advanceNanos(meter.nextDeadlineNanos() - clock.nanoTime() + nanos);
    assertThat(meter.recordWakeUp()).isEqualTo(nanos);
  }

  @Test
  void theOldestUnsyncedBatchGrowsOldUntilItIsOnDisk() {
    DiskMeter meter = new DiskMeter(clock);
    assertThat(meter.oldestUnsyncedNanos()).isZero();
    meter.onSubmitted(1);
    clock.advanceNanos(3 * MILLI);
    meter.onSubmitted(2);
    meter.onSubmitted(3);
    clock.advanceNanos(4 * MILLI);
    assertThat(meter.oldestUnsyncedNanos()).isEqualTo(7 * MILLI);
    meter.onPersisted(2);
    assertThat(meter.oldestUnsyncedNanos()).isEqualTo(4 * MILLI);
    meter.onPersisted(3);
    assertThat(meter.oldestUnsyncedNanos()).isZero();

    meter.recordFsync(5 * MILLI);
    assertThat(meter.fsyncStats().maxNanos()).isEqualTo(5 * MILLI);
  }

  @Test
  void theFloorIsTheFastestFsyncOfADiskThatIsInUse() {
    DiskMeter meter = new DiskMeter(clock);
    meter.recordFsync(MILLI);
    for (int i = 1; i <= 25; i++) {
      assertThat(meter.telemetry(clock.nanoTime()).getFloorMillis()).isLessThanOrEqualTo(1);
      clock.advanceSeconds(1);
      meter.recordFsync((400 + i) * MILLI);
    }
    assertThat(meter.telemetry(clock.nanoTime()).getFloorMillis()).isEqualTo(401);
    clock.advanceSeconds(6);
    assertThat(meter.telemetry(clock.nanoTime()).getFloorMillis()).isZero();
  }

  @Test
  void theMedianLeavesOutTheFsyncsOfASettlingMember() {
    DiskMeter meter = new DiskMeter(clock);
    meter.setSettling(true);
    IntStream.range(0, 50).forEach(_ -> meter.recordFsync(60 * MILLI));
    meter.setSettling(false);
    assertThat(meter.telemetry(clock.nanoTime()).getSettledMedianMillis()).isZero();
    IntStream.range(0, 5).forEach(_ -> meter.recordFsync(20 * MILLI));
    clock.advanceSeconds(600);
    assertThat(meter.telemetry(clock.nanoTime()).getSettledMedianMillis()).isEqualTo(20);
  }

  @Test
  void aGapThatGrowsIsOnePeak() {
    QuorumContactMeter meter = new QuorumContactMeter(clock, new StallLog((_, _) -> 0));
    for (long gap : new long[] {10, 60, 110, 12, 70, 5, 200}) {
      meter.observe(gap * MILLI);
    }
    assertThat(meter.currentGapNanos()).isEqualTo(200 * MILLI);
    assertThat(meter.peakStats().samples()).isEqualTo(2);
    assertThat(meter.peakStats().maxNanos()).isEqualTo(110 * MILLI);

    meter.onLeadershipLost(); // deposed: the gap that did it is a peak
    assertThat(meter.peakStats().samples()).isEqualTo(3);
    assertThat(meter.peakStats().maxNanos()).isEqualTo(200 * MILLI);
    assertThat(meter.currentGapNanos()).isZero();
    meter.onLeadershipLost();
    assertThat(meter.peakStats().samples()).isEqualTo(3);
  }
}
