package io.coxswain.server.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.FakeClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StarvationMeterTest {
  private static final Duration DEADLINE = Duration.ofSeconds(6);

  private final FakeClock clock = new FakeClock();
  private CompletableFuture<?> loopsRun = CompletableFuture.completedFuture(null);
  private int pausedPercent;
  private int probes;
  private final StarvationMeter meter =
      new StarvationMeter(
          (from, to) -> (to - from) * pausedPercent / 100,
          () -> {
            probes++;
            return loopsRun;
          },
          clock);

  private boolean isStarvedAfter(int checks) {
    for (int i = 0; i < checks; i++) {
      checkAfter(1);
    }
    return meter.isStarved();
  }

  private void checkAfter(int seconds) {
    clock.advanceSeconds(seconds);
    meter.recordCheck(DEADLINE);
    meter.sample(DEADLINE);
  }

  @Test
  void aMemberThatRunsNormallyDoesNotWakeItsClientLoops() {
    loopsRun = new CompletableFuture<>();
    assertThat(isStarvedAfter(100)).isFalse();
    assertThat(probes).isZero();
  }

  @Test
  void aThrottledMemberThatKeepsUpIsNotStarved() {
    pausedPercent = 95;
    assertThat(isStarvedAfter(100)).isFalse();
  }

  @Test
  void aSinglePauseIsNoStarvation() {
    pausedPercent = 100;
    checkAfter(60);
    assertThat(isStarvedAfter(6)).isFalse();
  }

  @Test
  void lateChecksCountAsPausesUntilTheyLeaveTheWindow() {
    checkAfter(3);
    assertThat(meter.pausedPercent(DEADLINE)).as("a short delay").isZero();
    checkAfter(7);
    assertThat(meter.pausedPercent(DEADLINE)).isEqualTo(50);
    checkAfter(4);
    checkAfter(4);
    assertThat(meter.isStarved()).isTrue();

    assertThat(isStarvedAfter(12)).isFalse();
    assertThat(meter.pausedPercent(DEADLINE)).isZero();
  }

  @Test
  void loopsAreStuckOnceTheProbeIsOverdueEvenWithoutANewSample() {
    pausedPercent = 95;
    loopsRun = new CompletableFuture<>();
    isStarvedAfter(1);
    checkAfter(2);
    assertThat(meter.areLoopsStuck()).isFalse();

    clock.advanceSeconds(1);
    assertThat(meter.areLoopsStuck()).isTrue();

    loopsRun.complete(null);
    isStarvedAfter(1);
    assertThat(meter.areLoopsStuck()).isFalse();
  }

  @Test
  void starvationBeginsWithWaitingWorkAndLastsUntilThePausesEnd() {
    pausedPercent = 95;
    loopsRun = new CompletableFuture<>();
    assertThat(isStarvedAfter(6)).isTrue();

    loopsRun.complete(null);
    assertThat(isStarvedAfter(100)).isTrue();

    pausedPercent = 10;
    assertThat(isStarvedAfter(1)).isFalse();
  }
}
