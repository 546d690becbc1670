package io.coxswain.server.limits.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.FakePacing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PacedWritesTest {
  private static final Holder NOISY = Holder.user("noisy");

  private final FakeClock clock = new FakeClock();
  private final FakePacing pacing = new FakePacing();
  private final PacedWrites writes = new PacedWrites(pacing, clock);

  private CompletableFuture<Void> enqueue(String flow) {
    return writes.enqueue(NOISY, new Flow(flow, 1), WriteCost.REQUEST);
  }

  @Test
  void aUsersFlowsTakeTurnsWithinItsAllowanceAndOtherUsersPass() {
    pacing.allow(NOISY, 1);
    assertThat(writes.tryAdmit(NOISY, WriteCost.REQUEST)).isTrue();
    assertThat(writes.tryAdmit(NOISY, WriteCost.REQUEST)).isFalse();
    var waiting = List.of(enqueue("events"), enqueue("events"), enqueue("leases"));
    assertThat(writes.tryAdmit(Holder.user("quiet"), WriteCost.REQUEST)).isTrue();

    pacing.allow(NOISY, 2);
    assertThat(writes.tryAdmit(NOISY, WriteCost.REQUEST)).as("overtakes the queue").isFalse();
    writes.releaseAllowedWrites();
    assertThat(waiting).map(CompletableFuture::isDone).containsExactly(true, false, true);

    pacing.stop();
    writes.releaseAllowedWrites();
    assertThat(waiting.get(1)).isCompleted();
    assertThat(writes.tryAdmit(NOISY, WriteCost.REQUEST)).isTrue();
  }

  @Test
  void aCancelledWriteUsesNoAllowanceAndAnOverdueOneIsRejected() {
    enqueue("a").cancel(false);
    var next = enqueue("a");
    var overdue = enqueue("a");
    pacing.allow(NOISY, 1);
    clock.advanceNanos(WriteScheduler.WAIT_MAX.toNanos());

    writes.releaseAllowedWrites();

    assertThat(next).isCompleted();
    assertThat(overdue.exceptionNow()).hasMessage(WireError.TOO_MANY_REQUESTS.text());
    assertThat(writes.queueLength()).isZero();
  }
}
