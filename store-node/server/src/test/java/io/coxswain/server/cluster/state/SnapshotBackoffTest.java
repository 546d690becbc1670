package io.coxswain.server.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.FakeClock;
import org.junit.jupiter.api.Test;

class SnapshotBackoffTest {
  private final FakeClock clock = new FakeClock();
  private final SnapshotBackoff pauses = new SnapshotBackoff(clock);

  @Test
  void growWithEveryFailureAndEndWithASuccess() {
    int sent = 0;
    for (int second = 0; second < 3600; second++) {
      clock.advanceSeconds(1);
      if (pauses.allowsAttempt(1)) {
        sent++;
        pauses.recordFailure(1);
      }
    }
    assertThat(sent).as("snapshots in an hour").isBetween(100, 130);
    assertThat(pauses.allowsAttempt(1)).isFalse();
    assertThat(pauses.allowsAttempt(2)).as("another member").isTrue();
    pauses.recordSuccess(1);
    assertThat(pauses.allowsAttempt(1)).isTrue();
  }

  @Test
  void beginShort() {
    pauses.recordFailure(1);
    clock.advanceNanos(SnapshotBackoff.MIN.toNanos());
    assertThat(pauses.allowsAttempt(1)).isTrue();
  }
}
