package io.coxswain.server.limits.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.fairness.WriteScheduler.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteSchedulerTest {
  private final FakeClock clock = new FakeClock();
  private final WriteScheduler scheduler = new WriteScheduler(clock, () -> true);

  private Ticket large(String owner) {
    return scheduler.submit(() -> new Flow(owner, 1), 1 << 20);
  }

  private Ticket small(String owner) {
    return scheduler.submit(() -> new Flow(owner, 1), WriteCost.REQUEST);
  }

  @Test
  void aCancelledWriteLeavesTheQueue() {
    Ticket running = large("a");
    Ticket cancelled = large("a");
    Ticket next = large("a");

    cancelled.cancel();
    cancelled.release(false);
    assertThat(next.whenAdmitted()).isNotDone();
    running.release(true);

    assertThat(cancelled.whenAdmitted()).isCompletedExceptionally();
    assertThat(next.whenAdmitted()).isCompleted();
    assertThat(scheduler.queueLength()).isZero();
  }

  @Test
  void cancellingAProposedWriteFreesNoRoom() {
    large("a").cancel();

    assertThat(large("a").whenAdmitted()).isNotDone();
  }

  @Test
  void onlyAFewSmallWritesOfDifferentFlowsBypassAFullWindow() {
    large("a");
    assertThat(small("b").whenAdmitted()).isCompleted();
    assertThat(small("b").whenAdmitted()).isNotDone();

    List<Ticket> others = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      others.add(small("connection " + i));
    }
    assertThat(others).filteredOn(each -> each.whenAdmitted().isDone()).hasSize(7);
  }

  @Test
  void aWriteIsDelayedBeforeItIsRejected() {
    large("a");
    Ticket waiting = large("a");
    clock.advanceNanos(WriteScheduler.WAIT_MAX.minusSeconds(1).toNanos());
    small("b").release(true);
    scheduler.tick();
    assertThat(waiting.whenAdmitted()).isNotDone();

    clock.advanceNanos(Duration.ofSeconds(1).toNanos());
    scheduler.tick();

    assertThat(waiting.whenAdmitted().exceptionNow())
        .hasMessage(WireError.TOO_MANY_REQUESTS.text());
  }

  @Test
  void withoutAQuorumAWaitingWriteTimesOut() {
    large("a");
    Ticket waiting = large("a");

    clock.advanceNanos(WriteScheduler.WAIT_MAX.toNanos());
    scheduler.tick();

    assertThat(waiting.whenAdmitted().exceptionNow()).hasMessage(WireError.TIMEOUT.text());
  }
}
