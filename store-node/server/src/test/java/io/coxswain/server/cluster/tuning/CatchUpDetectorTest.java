package io.coxswain.server.cluster.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CatchUpDetectorTest {
  private final CatchUpDetector settling = new CatchUpDetector(0);
  private long nowNanos;

  private boolean after(int seconds, boolean hasLeader, boolean snapshot, boolean behind) {
    boolean result = false;
    for (int i = 0; i < seconds; i += 2) {
      nowNanos += 2_000_000_000L;
      result = settling.update(nowNanos, hasLeader, snapshot, behind);
    }
    return result;
  }

  private boolean keepingPace(int seconds) {
    return after(seconds, true, false, false);
  }

  private boolean behind(int seconds) {
    return after(seconds, true, false, true);
  }

  @Test
  void aStartTakesAMinuteAndFallingBehindLaterIsNoCatchingUp() {
    assertThat(keepingPace(58)).isTrue();
    assertThat(keepingPace(2)).isFalse();
    assertThat(behind(20)).isFalse();
  }

  @Test
  void aStartLastsUntilTheMemberHasCaughtUpButNotForEver() {
    assertThat(behind(290)).isTrue();
    assertThat(behind(20)).isFalse();
  }

  @Test
  void aMemberCatchesUpAfterASnapshot() {
    keepingPace(100);
    assertThat(after(600, true, true, false)).isTrue();
    assertThat(behind(30)).isTrue();
    assertThat(keepingPace(12)).isFalse();
  }

  @Test
  void aMemberCatchesUpAfterAPartitionButNotAfterAnElection() {
    keepingPace(100);
    after(2, false, false, false);
    assertThat(behind(10)).isFalse();
    assertThat(after(20, false, false, false)).isFalse();
    assertThat(behind(10)).isTrue();
  }
}
