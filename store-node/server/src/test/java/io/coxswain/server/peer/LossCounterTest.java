package io.coxswain.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.platform.TcpInfo;
import org.junit.jupiter.api.Test;

class LossCounterTest {
  private final LossCounter counter = new LossCounter(0);

  private long inspect(long nowNanos, long lost) {
    return counter.confirm(new TcpInfo(0, 0, 0, 0, false, lost), nowNanos);
  }

  @Test
  void aRetransmissionIsALossOnceALaterProbeIsEchoed() {
    assertThat(inspect(10, 2)).isZero();
    counter.echoed(11);
    assertThat(inspect(20, 2)).isEqualTo(2);
    counter.echoed(21);
    assertThat(inspect(30, 2)).isZero();
  }

  @Test
  void aRetransmissionIsNoLossIfTheDuplicateIsReportedSeveralInspectionsLater() {
    assertThat(inspect(10, 1)).isZero();
    counter.echoed(5);
    assertThat(inspect(20, 1)).isZero();
    assertThat(inspect(30, 1)).isZero();
    counter.echoed(31);
    assertThat(inspect(40, 0)).isZero();
  }
}
