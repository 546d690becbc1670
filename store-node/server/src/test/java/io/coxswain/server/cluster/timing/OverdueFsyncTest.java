package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverdueFsyncTest {
  private final ManualClock clock = new ManualClock();
  private final DiskMeter disk = new DiskMeter(clock);
  private long sequence;

  private static final class ManualClock implements Clock {
    long millis;

    @Override
    public long nanoTime() {
      return Duration.ofMillis(millis).toNanos();
    }

    @Override
    public long wallMillis() {
      return millis;
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new member,         0,                   100",
    "a fast disk,          2 2 2 2 2,           100",
    "a second hang,        2 2 2 2 8000,        100",
    "a steadily slow disk, 700 700 2 700 700,   1400",
    "a very slow disk,     3000 3000 3000 3000, 2000",
  })
  void anFsyncIsOverdueAfter(String name, String earlierMillis, long limitMillis) {
    for (String millis : earlierMillis.split(" ", -1)) {
      disk.onSubmitted(++sequence);
      clock.millis += Long.parseLong(millis);
      disk.recordFsync(Duration.ofMillis(Long.parseLong(millis)).toNanos());
      disk.onPersisted(sequence);
    }
    clock.millis += 60_000;
    assertThat(disk.isOverdue()).as("an idle disk").isFalse();

    disk.onSubmitted(++sequence);
    disk.onSubmitted(sequence + 1);
    clock.millis += limitMillis;
    assertThat(disk.isOverdue()).as(name).isFalse();
    clock.millis++;
    assertThat(disk.isOverdue()).as(name).isTrue();

    disk.onPersisted(sequence);
    assertThat(disk.isOverdue()).as("when the disk has moved").isFalse();
  }
}
