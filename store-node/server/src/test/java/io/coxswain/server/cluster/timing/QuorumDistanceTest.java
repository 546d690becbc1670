package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.raft.ConfState;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How far a quorum is, from what the links measured.
class QuorumDistanceTest {
  private static LinkTelemetry link(long id, boolean connected, long nanos) {
    return LinkTelemetry.newBuilder()
        .setMemberId(id)
        .setConnected(connected)
        .setRoundTripMillis(nanos / 1e6)
        .build();
  }

  private static long roundTrip(ConfState conf, LinkTelemetry... links) {
    return QuorumDistance.roundTripNanos(conf, 1, List.of(links));
  }

  @Test
  void theNearestVotersThatMakeAQuorumCount() {
    assertThat(roundTrip(ConfState.ofVoters(1L, 2L, 3L), link(2, true, 80), link(3, true, 20)))
        .isEqualTo(20);
    assertThat(
            roundTrip(
                ConfState.ofVoters(1L, 2L, 3L, 4L, 5L),
                link(2, true, 80),
                link(3, true, 20),
                link(4, true, 50),
                link(5, true, 90)))
        .isEqualTo(50);
  }

  @Test
  void whatIsNotConnectedOrDoesNotVoteIsNotGuessedFrom() {
    assertThat(roundTrip(ConfState.ofVoters(1L, 2L, 3L), link(2, false, 3), link(9, true, 7)))
        .isZero();
    assertThat(roundTrip(ConfState.ofVoters(1L))).isZero();
  }
}
