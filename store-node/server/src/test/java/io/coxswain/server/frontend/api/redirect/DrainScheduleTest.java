package io.coxswain.server.frontend.api.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.frontend.api.redirect.DrainSchedule.Drain;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrainScheduleTest {
  private static final Health WELL = Health.newBuilder().setLeaderWorks(true).build();
  private static final Health STALLED = WELL.toBuilder().setSickness(Sickness.DISK_STALLED).build();
  private static final Health ISOLATED = Health.newBuilder().setSickness(Sickness.ISOLATED).build();

  private final DrainSchedule schedule = new DrainSchedule();

  private List<Integer> drains(Drain expected, Health health, int fromSecond, int toSecond) {
    return IntStream.range(fromSecond, toSecond)
        .filter(
            second -> schedule.tryStartDrain(health, TimeUnit.SECONDS.toNanos(second)) == expected)
        .boxed()
        .toList();
  }

  @Test
  void drainsStartAfterTheProbesAndBecomeRarer() {
    assertThat(drains(Drain.UNKNOWN_ROUTE, STALLED, 0, 200))
        .containsExactly(5, 7, 11, 19, 35, 67, 127, 187);
    assertThat(drains(Drain.NONE, WELL, 200, 300)).hasSize(100);
    assertThat(drains(Drain.UNKNOWN_ROUTE, STALLED, 300, 310)).containsExactly(305, 307);
  }

  @Test
  void aStarvedMemberDrainsOnlyBehindAService() {
    Health starved = STALLED.toBuilder().setSickness(Health.Sickness.STARVED).build();
    assertThat(drains(Drain.NONE, starved, 0, 20)).hasSize(20);
    schedule.confirmLeader(starved, TimeUnit.SECONDS.toNanos(20));
    assertThat(drains(Drain.BEHIND_SERVICE, starved, 20, 23)).containsExactly(20, 22);
  }

  @Test
  void anIsolatedMemberNeedsARecentConfirmationFromThisSickness() {
    schedule.confirmLeader(WELL, 0);
    assertThat(drains(Drain.NONE, ISOLATED, 0, 20)).hasSize(20);
    schedule.confirmLeader(ISOLATED, TimeUnit.SECONDS.toNanos(20));
    assertThat(drains(Drain.BEHIND_SERVICE, ISOLATED, 20, 200)).containsExactly(20, 22, 26, 34);
  }
}
