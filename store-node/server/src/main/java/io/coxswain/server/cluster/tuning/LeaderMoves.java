package io.coxswain.server.cluster.tuning;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Health;
import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.diagnosis.LeaderEligibility;
import io.coxswain.diagnosis.LeaderPlacement;
import io.coxswain.raft.Input;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Transfers leadership away from a tie-breaker or an unhealthy member, or to a better site.
/// Confined to the [Tuner]'s lane.
///
/// Writes are blocked during every attempt, so the same cooldown follows failed and successful
/// transfers.
final class LeaderMoves {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderMoves.class);

  private final Mailbox<ConsensusEvent> consensus;
  private final Supplier<Health> health;
  private long allowedFromNanos;
  private long commitBefore;
  private long attemptTerm;

  LeaderMoves(Mailbox<ConsensusEvent> consensus, Supplier<Health> health, long nowNanos) {
    this.consensus = consensus;
    this.health = health;
    this.allowedFromNanos = nowNanos;
  }

  /// Starts a leader transfer if one is needed. Call it once per round.
  ///
  /// @param ineligible the voters that should not lead, including tie-breakers
  void maybeTransferLeadership(
      RaftStatus status,
      ClusterTelemetry cluster,
      Assessment assessment,
      List<Long> ineligible,
      long nowNanos) {
    boolean tieBreaker = cluster.isTieBreaker(status.id());
    if (tieBreaker && cluster.isLeader() && status.term() != attemptTerm) {
      allowedFromNanos = nowNanos;
    }
    // Find the voters that have reached the previous round's commit index. A tie-breaker gives up
    // leadership in its first round, so it uses the current commit index instead.
    List<Long> caughtUp =
        tieBreaker
            ? withoutSickUnlessAllAre(cluster, votersCaughtUpTo(status, status.commit()))
            : filterEligibleVoters(votersCaughtUpTo(status, commitBefore));
    commitBefore = status.commit();
    if (nowNanos - allowedFromNanos < 0 || status.transferee() != MemberId.NONE) {
      return;
    }
    Optional<Long> successor =
        tieBreaker
            ? chooseNonTieBreaker(cluster, assessment, caughtUp)
            : chooseHealthierVoter(status, cluster, ineligible, caughtUp)
                .or(() -> chooseVoterInBetterSite(cluster, assessment, caughtUp));
    successor.ifPresent(id -> {
      attemptTerm = status.term();
      allowedFromNanos =
          nowNanos + MILLISECONDS.toNanos(LeaderEligibility.TRANSFER_INTERVAL_MILLIS_MIN);
      consensus.offerUrgent(new ConsensusEvent.Feed(new Input.TransferLeadership(id)));
    });
  }

  /// Removes the voters that the health check marks as ineligible to lead. The health check moves
  /// leadership to the best-connected voter, and a transfer to a marked voter would undo that.
  private List<Long> filterEligibleVoters(List<Long> voters) {
    List<Long> ineligible = health.get().getIneligibleIdsList();
    return voters.stream().filter(id -> !ineligible.contains(id)).toList();
  }

  /// Removes the sick voters, unless no other voter could succeed a tie-breaker.
  private List<Long> withoutSickUnlessAllAre(ClusterTelemetry cluster, List<Long> voters) {
    List<Long> sick = health.get().getSickIdsList();
    List<Long> healthy =
        voters.stream().filter(id -> !sick.contains(id) && !cluster.isTieBreaker(id)).toList();
    return healthy.isEmpty() ? voters : healthy;
  }

  private static Optional<Long> chooseNonTieBreaker(
      ClusterTelemetry cluster, Assessment assessment, List<Long> caughtUp) {
    Optional<Long> successor =
        LeaderEligibility.successorOfTieBreaker(cluster, assessment.getUnfitIdsList(), caughtUp);
    successor.ifPresent(id ->
        LOG.atInfo()
            .addKeyValue("member", MemberId.format(id))
            .log("transferring leadership because this member is a tie-breaker"));
    return successor;
  }

  private static Optional<Long> chooseHealthierVoter(
      RaftStatus status, ClusterTelemetry cluster, List<Long> ineligible, List<Long> caughtUp) {
    List<LeaderEligibility.TransferCandidate> candidates =
        status.successors().stream()
            .filter(peer -> caughtUp.contains(peer.getKey()))
            .map(peer -> toTransferCandidate(status, peer.getKey(), peer.getValue()))
            .toList();
    Optional<Long> successor =
        LeaderEligibility.chooseSuccessor(
            cluster,
            ineligible,
            candidates,
            NANOSECONDS.toMillis(status.timing().current().electionNanos()));
    successor.ifPresent(id ->
        LOG.atWarn()
            .addKeyValue("member", MemberId.format(id))
            .log("transferring leadership to a healthier voter"));
    return successor;
  }

  private static LeaderEligibility.TransferCandidate toTransferCandidate(
      RaftStatus status, long id, RaftStatus.PeerProgress peer) {
    return new LeaderEligibility.TransferCandidate(
        id, Math.min(peer.match(), status.commit()) > status.persisted());
  }

  private static Optional<Long> chooseVoterInBetterSite(
      ClusterTelemetry cluster, Assessment assessment, List<Long> caughtUp) {
    if (assessment.getPlacement().getTarget().isEmpty()) {
      return Optional.empty();
    }
    Optional<Long> successor =
        new LeaderPlacement(cluster, assessment.getUnfitIdsList())
            .chooseSuccessor(assessment.getPlacement(), caughtUp);
    successor.ifPresent(id ->
        LOG.atInfo()
            .addKeyValue("member", MemberId.format(id))
            .addKeyValue("site", assessment.getPlacement().getTarget())
            .log("transferring leadership to a preferred site or one with a lower write latency"));
    return successor;
  }

  /// The other voters that respond and have the entries up to this index, best successor first.
  private static List<Long> votersCaughtUpTo(RaftStatus status, long index) {
    return status.successors().stream()
        .filter(peer -> peer.getValue().recentlyActive() && peer.getValue().match() >= index)
        .map(Map.Entry::getKey)
        .toList();
  }
}
