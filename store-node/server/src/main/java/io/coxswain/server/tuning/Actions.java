package io.coxswain.server.tuning;

import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.diagnosis.Fitness;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Input;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Payload;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Timing;
import io.coxswain.server.consensus.ConsensusEvent;
import io.coxswain.server.lane.Mailbox;
import io.coxswain.server.timing.TimingFloor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the consensus lane what follows from an assessment. For the [Tuner]'s lane; what is lost is asked for again in a later round.
final class Actions {
  private static final Logger LOG = LoggerFactory.getLogger(Actions.class);
  private static final long NANOS_PER_MILLI = 1_000_000;

  /// One for a vote, and room for two disks and a new connection.
  private static final int ROUND_TRIPS_PER_CAMPAIGN = 3;

  private final Mailbox<ConsensusEvent> consensus;
  private long widenedNanos;
  private long quorumWaitMillis;
  private List<Long> rankedLast = List.of();
  private long handOverFromNanos;
  private long commitBefore;
  private long tieBreakerTerm;

  Actions(Mailbox<ConsensusEvent> consensus, long nowNanos) {
    this.consensus = consensus;
    this.handOverFromNanos = nowNanos;
  }

  /// Lengthens this member's own election timer in two cases. If its quorum is further away than the timing allows, nobody could otherwise
  /// be elected to raise the timing. If it is ineligible to lead, the others get a whole election timeout to elect one of themselves.
  void widenTimer(long self, long quorumRoundTripNanos, Timing inForce) {
    long needed =
        Math.min(
            Math.max(
                ROUND_TRIPS_PER_CAMPAIGN * quorumRoundTripNanos,
                rankedLast.contains(self) ? 2 * inForce.electionNanos() : 0),
            TimingFloor.ELECTION_NANOS_MAX);
    long wanted = needed > inForce.electionNanos() ? needed : 0;
    if (wanted != widenedNanos && feed(new Input.WidenTimer(wanted))) {
      widenedNanos = wanted;
    }
  }

  void awaitQuorum(long millis) {
    if (millis != quorumWaitMillis && feed(new Input.AwaitQuorum(millis * NANOS_PER_MILLI))) {
      quorumWaitMillis = millis;
    }
  }

  void rankLast(List<Long> ineligible) {
    if (!ineligible.equals(rankedLast) && feed(new Input.RankLast(ineligible))) {
      rankedLast = ineligible;
    }
  }

  void retime(RaftStatus status, io.coxswain.tempo.Timing to, String reason) {
    LOG.atInfo()
        .addKeyValue("timing", to)
        .addKeyValue("reason", reason)
        .log("changing the heartbeat interval and election timeout");
    Timing next =
        new Timing(
            status.timing().current().epoch() + 1,
            to.heartbeatMillis() * NANOS_PER_MILLI,
            to.electionMillis() * NANOS_PER_MILLI,
            to.jitterMillis() * NANOS_PER_MILLI);
    consensus.offerUrgent(
        new ConsensusEvent.ProposeAsLeader(
            status.term(), List.of(new Payload.Retiming(next, Bytes.EMPTY))));
  }

  /// An attempt stops writes until it ends, so one that fails counts like one that succeeds.
  void handOverIfUnfit(RaftStatus status, ClusterTelemetry cluster, long nowNanos) {
    List<Fitness.Heir> heirs = new ArrayList<>();
    status
        .progress()
        .forEach((id, peer) -> {
          if (!peer.learner() && peer.recentlyActive() && peer.match() >= commitBefore) {
            heirs.add(
                new Fitness.Heir(id, Math.min(peer.match(), status.commit()) > status.persisted()));
          }
        });
    commitBefore = status.commit();
    Optional<Long> successor =
        Fitness.successor(
            cluster,
            rankedLast,
            heirs,
            status.timing().current().electionNanos() / NANOS_PER_MILLI);
    if (successor.isPresent() && mayHandOver(status, nowNanos)) {
      LOG.atWarn().addKeyValue("member", MemberId.format(successor.get())).log("transferring leadership to a healthier voter");
      handOver(successor.get(), nowNanos);
    }
  }

  /// The first attempt of each term does not wait for the usual interval.
  void handOverAsTieBreaker(RaftStatus status, ClusterTelemetry cluster, List<Long> unfit, long nowNanos) {
    if (status.term() != tieBreakerTerm) {
      tieBreakerTerm = status.term();
      handOverFromNanos = nowNanos;
    }
    Optional<Long> successor =
        Fitness.successorOfTieBreaker(cluster, unfit, votersAt(status, status.commit()));
    if (successor.isPresent() && mayHandOver(status, nowNanos)) {
      LOG.atInfo().addKeyValue("member", MemberId.format(successor.get())).log("transferring leadership because this member is a tie-breaker");
      handOver(successor.get(), nowNanos);
    }
  }

  /// The other voters that respond and have the entries up to this index.
  private static List<Long> votersAt(RaftStatus status, long index) {
    return status.progress().entrySet().stream()
        .filter(peer -> !peer.getValue().learner() && peer.getValue().recentlyActive() && peer.getValue().match() >= index)
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean mayHandOver(RaftStatus status, long nowNanos) {
    return nowNanos - handOverFromNanos >= 0 && status.transferee() == MemberId.NONE;
  }

  private void handOver(long successor, long nowNanos) {
    handOverFromNanos = nowNanos + Fitness.HAND_OVER_MILLIS_MIN * NANOS_PER_MILLI;
    feed(new Input.TransferLeadership(successor));
  }

  private boolean feed(Input input) {
    return consensus.offerUrgent(new ConsensusEvent.Feed(input));
  }
}
