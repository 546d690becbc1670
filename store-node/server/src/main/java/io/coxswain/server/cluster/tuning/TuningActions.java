package io.coxswain.server.cluster.tuning;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.coxswain.api.telemetry.Health;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Input;
import io.coxswain.raft.Payload;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import io.coxswain.server.cluster.timing.TimingFloor;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the decisions of an assessment to the consensus lane. A dropped event is sent again in a
/// later round. Confined to the [Tuner]'s lane.
final class TuningActions {
  private static final Logger LOG = LoggerFactory.getLogger(TuningActions.class);

  /// The time allowed for an election, in round trips: one for the vote, and the rest as a margin
  /// for two fsyncs and a new connection.
  private static final int ROUND_TRIPS_PER_CAMPAIGN = 3;

  private final Mailbox<ConsensusEvent> consensus;
  private long widenedNanos;
  private long quorumWaitMillis;
  private List<Long> ineligibleVoters = List.of();
  private Input.RankLast ranking = new Input.RankLast(List.of(), List.of());

  TuningActions(Mailbox<ConsensusEvent> consensus) {
    this.consensus = consensus;
  }

  /// Extends this member's own election timer in two cases:
  /// - Its quorum is too far away for the current timeout. Without the extension, no leader could
  ///   be elected to raise the timeout.
  /// - It is ineligible to lead. The other voters then get a head start of one election timeout.
  void extendElectionTimer(long self, long quorumRoundTripNanos, Timing current) {
    long needed =
        Math.min(
            Math.max(
                ROUND_TRIPS_PER_CAMPAIGN * quorumRoundTripNanos,
                ineligibleVoters.contains(self) ? 2 * current.electionNanos() : 0),
            TimingFloor.ELECTION_NANOS_MAX);
    long wanted = needed > current.electionNanos() ? needed : 0;
    if (wanted != widenedNanos && submit(new Input.WidenTimer(wanted))) {
      widenedNanos = wanted;
    }
  }

  void setQuorumWait(long millis) {
    if (millis != quorumWaitMillis && submit(new Input.AwaitQuorum(MILLISECONDS.toNanos(millis)))) {
      quorumWaitMillis = millis;
    }
  }

  void setIneligibleVoters(List<Long> ineligible) {
    ineligibleVoters = ineligible;
  }

  /// Gives the Raft core its ranking of successors, from the assessment and the health check.
  void rankSuccessors(Health health) {
    Input.RankLast wanted =
        new Input.RankLast(
            Stream.concat(ineligibleVoters.stream(), health.getIneligibleIdsList().stream())
                .toList(),
            health.getSickIdsList());
    if (!wanted.equals(ranking) && submit(wanted)) {
      ranking = wanted;
    }
  }

  /// The tie-breakers, and the voters that the last assessment has found too slow to lead.
  List<Long> ineligibleVoters() {
    return ineligibleVoters;
  }

  void proposeTiming(RaftStatus status, io.coxswain.tempo.Timing to, String reason) {
    LOG.atInfo()
        .addKeyValue("timing", to)
        .addKeyValue("reason", reason)
        .log("changing the heartbeat interval and election timeout");
    Timing next =
        new Timing(
            status.timing().current().epoch() + 1,
            MILLISECONDS.toNanos(to.heartbeatMillis()),
            MILLISECONDS.toNanos(to.electionMillis()),
            MILLISECONDS.toNanos(to.jitterMillis()));
    consensus.offerUrgent(
        new ConsensusEvent.ProposeAsLeader(
            status.term(), List.of(new Payload.Retiming(next, Bytes.EMPTY))));
  }

  private boolean submit(Input input) {
    return consensus.offerUrgent(new ConsensusEvent.Feed(input));
  }
}
