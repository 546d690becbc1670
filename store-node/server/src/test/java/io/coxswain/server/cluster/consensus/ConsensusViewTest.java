package io.coxswain.server.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.RoleKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsensusViewTest {
  private static final long MILLI = 1_000_000;

  /// The leader goes silent at time 0, and the member gives it up after one election timeout.
  @ParameterizedTest
  @CsvSource({"1000, 1, 1000", "1000, 4, 4000", "300, 4, 1200", "160, 1, 300", "160, 4, 1200"})
  void aShortElectionTimeoutDoesNotReportTheLossOfTheLeaderSooner(
      long electionMillis, int timeouts, long reportedMillis) {
    long election = electionMillis * MILLI;
    ConsensusView view =
        new ConsensusView(RoleKind.PRE_CANDIDATE, 2, 0, 0, election, 0, election, false);

    assertThat(view.isLeaderlessFor(timeouts, reportedMillis * MILLI - 1)).isFalse();
    assertThat(view.isLeaderlessFor(timeouts, reportedMillis * MILLI)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"160, 4000", "300, 4000", "1000, 4000", "5000, 20000"})
  void streamsAreClosedNoSoonerThanOnADefaultEtcd(long electionMillis, long closedMillis) {
    long election = electionMillis * MILLI;
    ConsensusView view =
        new ConsensusView(RoleKind.PRE_CANDIDATE, 2, 0, 0, election, 0, election, false);

    assertThat(view.shouldCloseStreams(closedMillis * MILLI - 1)).isFalse();
    assertThat(view.shouldCloseStreams(closedMillis * MILLI)).isTrue();
  }
}
