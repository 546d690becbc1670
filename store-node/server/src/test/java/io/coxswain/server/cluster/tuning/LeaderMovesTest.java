package io.coxswain.server.cluster.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.site.Site;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Eligibility;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.raft.progress.ProgressState;
import io.coxswain.server.base.lane.RecordedMailbox;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Member 1 leads although it is ineligible, and its transfers to member 2 fail.
class LeaderMovesTest {
  private static final long SECOND = 1_000_000_000L;
  private static final List<Long> VOTERS = List.of(1L, 2L);
  private static final Map<Long, Site> TIE_BREAKER =
      Map.of(1L, Site.newBuilder().setRole(Site.Role.TIE_BREAKER).build());

  private final List<ConsensusEvent> transfers = new ArrayList<>();
  private final LeaderMoves moves =
      new LeaderMoves(new RecordedMailbox<>(transfers), Health::getDefaultInstance, 0);

  @Test
  void aTieBreakerWaitsAfterAnAttemptThatItMadeBeforeItsSiteWasPublished() {
    assertThat(attempts(3, 0, Map.of())).isTrue();
    assertThat(attempts(3, 5, TIE_BREAKER)).isFalse();
    assertThat(attempts(3, 30, TIE_BREAKER)).isTrue();
  }

  @Test
  void aTieBreakerDoesNotWaitInANewTerm() {
    assertThat(attempts(3, 0, TIE_BREAKER)).isTrue();
    assertThat(attempts(3, 1, TIE_BREAKER)).isFalse();
    assertThat(attempts(5, 2, TIE_BREAKER)).isTrue();
  }

  private boolean attempts(long term, long atSecond, Map<Long, Site> sites) {
    Telemetry idle = Telemetry.getDefaultInstance();
    ClusterTelemetry cluster =
        new ClusterTelemetry(
            1, true, VOTERS, Map.of(), sites, new TreeMap<>(Map.of(1L, idle, 2L, idle)));
    transfers.clear();
    moves.maybeTransferLeadership(
        leading(term), cluster, Assessment.getDefaultInstance(), List.of(1L), atSecond * SECOND);
    return !transfers.isEmpty();
  }

  private static RaftStatus leading(long term) {
    Timing timing = new Timing(1, SECOND / 10, SECOND, SECOND / 2);
    RaftStatus.PeerProgress follower =
        new RaftStatus.PeerProgress(
            9, 10, ProgressState.REPLICATE, false, true, 0, 0, 0, 0, 1, Eligibility.ELIGIBLE);
    return new RaftStatus(
        1,
        term,
        1,
        RoleKind.LEADER,
        1,
        9,
        9,
        9,
        1,
        9,
        term,
        new ConfState(2, VOTERS, List.of()),
        TimingHistory.of(timing),
        timing.heartbeatNanos(),
        timing.electionNanos(),
        0,
        0,
        false,
        0,
        Map.of(2L, follower));
  }
}
