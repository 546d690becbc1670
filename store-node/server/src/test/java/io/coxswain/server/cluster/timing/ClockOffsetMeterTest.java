package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.coxswain.api.telemetry.ClockOffset;
import io.coxswain.server.base.world.FakeClock;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ClockOffsetMeterTest {
  private static final long MILLI = 1_000_000;

  private final FakeClock clock = new FakeClock();
  private final ClockOffsetMeter meter = new ClockOffsetMeter(clock);

  private ClockOffset echo(long offsetMillis, long outwardMillis, long returnMillis) {
    long sent = clock.nanoTime();
    clock.advanceNanos(outwardMillis * MILLI);
    long peerMillis = clock.wallMillis() + offsetMillis;
    clock.advanceNanos(returnMillis * MILLI);
    meter.record(sent, peerMillis);
    return meter.offset().orElseThrow();
  }

  @Test
  void theTrueOffsetIsWithinTheErrorWhateverDelaysTheEcho() {
    Random random = new Random(1);
    for (int i = 0; i < 1000; i++) {
      ClockOffset offset = echo(-1234, random.nextLong(8000), random.nextLong(8000));
      assertThat(offset.getMillis()).isCloseTo(-1234, within(offset.getErrorMillis()));
    }
  }

  @Test
  void aPauseDoesNotReplaceAPreciseSample() {
    ClockOffset precise = echo(5000, 1, 1);
    assertThat(precise.getMillis()).isEqualTo(5000);
    assertThat(echo(5000, 0, 4000)).isEqualTo(precise);
  }

  @Test
  void followsAClockThatIsSetAtOnce() {
    echo(5000, 1, 1);
    assertThat(echo(0, 100, 100).getMillis()).isZero();
  }

  @Test
  void anOldSampleIsReplacedAndWithoutEchoesExpires() {
    echo(0, 1, 1);
    clock.advanceSeconds(11);
    assertThat(echo(50, 100, 100).getMillis()).isEqualTo(50);
    clock.advanceSeconds(21);
    assertThat(meter.offset()).isEmpty();
  }
}
