package io.coxswain.server.frontend.api.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrainScheduleTest {
  private static final Health WELL = Health.newBuilder().setLeaderWorks(true).build();
  private static final Health STALLED = WELL.toBuilder().setSickness(Sickness.DISK_STALLED).build();
  private static final Health ISOLATED = Health.newBuilder().setSickness(Sickness.ISOLATED).build();

  private final DrainSchedule schedule = new DrainSchedule();

  private List<Integer> drains(Health health, int fromSecond, int toSecond) {
    return IntStream.range(fromSecond, toSecond)
        .filter(second -> schedule.tryStartDrain(health, TimeUnit.SECONDS.toNanos(second)))
        .boxed()
        .toList();
  }

  @Test
  void drainsStartAfterTheProbesAndBecomeRarer() {
    assertThat(drains(STALLED, 0, 200)).containsExactly(5, 7, 11, 19, 35, 67, 127, 187);
    assertThat(drains(WELL, 200, 300)).isEmpty();
    assertThat(drains(STALLED, 300, 310)).containsExactly(305, 307);
  }

  @Test
  void anIsolatedMemberNeedsARecentConfirmationFromThisSickness() {
    schedule.confirmLeader(WELL, 0);
    assertThat(drains(ISOLATED, 0, 20)).isEmpty();
    schedule.confirmLeader(ISOLATED, TimeUnit.SECONDS.toNanos(20));
    assertThat(drains(ISOLATED, 20, 200)).containsExactly(20, 22, 26, 34);
  }
}
