package io.coxswain.server.cluster.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.statemachine.lease.RecentTerms;
import org.junit.jupiter.api.Test;

class TermLengthsTest {
  private static final long SECOND = 1_000_000_000L;

  private final TermLengths terms = new TermLengths();
  private long term;

  @Test
  void aSeriesOfShortTermsCountsWithoutItsLastTerm() {
    assertThat(electAt(100, 200, 201, 203, 207))
        .isEqualTo(new RecentTerms(4 * SECOND, 200 * SECOND, 203 * SECOND));
  }

  /// The cluster may have had no leader for most of a long term.
  @Test
  void aLongTermEndsTheSeries() {
    assertThat(electAt(100, 101, 102, 103, 108, 109))
        .isEqualTo(new RecentTerms(5 * SECOND, 108 * SECOND, 108 * SECOND));
  }

  private RecentTerms electAt(long... seconds) {
    for (long second : seconds) {
      terms.onLeaderElected(++term, second * SECOND, SECOND);
    }
    return terms.recentTerms();
  }
}
