package io.coxswain.server.cluster.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.QueueTelemetry;
import io.coxswain.diagnosis.Findings;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.cluster.consensus.PendingCalls;
import io.coxswain.server.limits.fairness.Flow;
import io.coxswain.server.limits.fairness.WriteScheduler;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class QueueMeterTest {
  private final FakeClock clock = new FakeClock();
  private final WriteScheduler scheduler = new WriteScheduler(clock, () -> false);
  private final QueueMeter meter =
      new QueueMeter(scheduler, PendingCalls.withLimit(1, 1 << 20).requests());

  private QueueTelemetry afterASecond(int queuedWrites, boolean hasLeader) {
    // The first write fills the window.
    for (int i = 0; i <= queuedWrites; i++) {
      var _ = scheduler.submit(() -> new Flow("client", 1), 1 << 30);
    }
    clock.advanceNanos(Duration.ofSeconds(1).toNanos());
    return meter.readTelemetry(hasLeader, 0, 0, false, clock.nanoTime());
  }

  @Test
  void manyWritesThatWaitToBeProposedAreABacklog() {
    QueueTelemetry queues = afterASecond(Findings.MANY_WRITES, true);
    assertThat(queues.getWrites()).isEqualTo(Findings.MANY_WRITES);
    assertThat(queues.getWriteMillis()).isEqualTo(1000);
    assertThat(queues.getBacklog().getLongestMillis()).isEqualTo(1000);
  }

  @Test
  void aFewWritesAreNoBacklog() {
    assertThat(afterASecond(3, true).getBacklog().getLongestMillis()).isZero();
  }

  @Test
  void writesThatWaitForALeaderAreNoBacklog() {
    assertThat(afterASecond(Findings.MANY_WRITES, false).getBacklog().getLongestMillis()).isZero();
  }
}
