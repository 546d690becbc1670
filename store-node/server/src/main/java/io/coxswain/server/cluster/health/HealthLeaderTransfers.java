package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.diagnosis.health.Connectivity;
import io.coxswain.diagnosis.health.LeadershipRule;
import io.coxswain.raft.Input;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Transfers leadership or steps down when [LeadershipRule] tells this leader to. Confined to the
/// lane of [HealthMonitor].
final class HealthLeaderTransfers {

  private static final Logger LOG = LoggerFactory.getLogger(HealthLeaderTransfers.class);

  /// The number of health checks between two leader transfer attempts. The interval is many
  /// election timeouts long, because each failed transfer blocks writes for one election timeout.
  private static final int RETRY_CHECKS = 20 * HealthMonitor.CHECKS_PER_DEADLINE;

  /// Replaces [#RETRY_CHECKS] on a full disk, on which the leader soon accepts no writes at all.
  private static final int FULL_DISK_RETRY_CHECKS = 2 * HealthMonitor.CHECKS_PER_DEADLINE;

  private final Mailbox<ConsensusEvent> consensus;
  private boolean moveWantedInLastCheck;
  private int checksUntilRetry;
  private LeadershipRule.@Nullable Reason lastReason;

  HealthLeaderTransfers(Mailbox<ConsensusEvent> consensus) {
    this.consensus = consensus;
  }

  /// Moves leadership if [LeadershipRule] asks for it in two consecutive checks. One check is not
  /// enough, because the members' reports arrive at different times. Call this once per check.
  void moveLeadershipIfNeeded(
      RaftStatus status, Connectivity cluster, Sickness sickness, List<Member> members) {
    boolean leads = status.role() == RoleKind.LEADER;
    checksUntilRetry = leads ? Math.max(0, checksUntilRetry - 1) : 0;
    if (sickness == Sickness.DISK_FULL) {
      checksUntilRetry = Math.min(checksUntilRetry, FULL_DISK_RETRY_CHECKS);
    }
    Optional<LeadershipRule.Move> move =
        leads
            ? LeadershipRule.chooseTransfer(cluster, sickness, successorCandidates(status, members))
            : Optional.empty();
    if (moveWantedInLastCheck) {
      move.ifPresent(confirmed -> transferOrStepDown(status, confirmed));
    }
    moveWantedInLastCheck = move.isPresent();
  }

  private void transferOrStepDown(RaftStatus status, LeadershipRule.Move move) {
    boolean stepsDown = move.reason() == LeadershipRule.Reason.NO_QUORUM;
    // A transfer that failed for a lesser reason must not keep a sick member in office.
    boolean hasFallenSick =
        move.reason() == LeadershipRule.Reason.SICK && lastReason != LeadershipRule.Reason.SICK;
    boolean mustWait = checksUntilRetry > 0 && !hasFallenSick;
    if (!stepsDown && (mustWait || status.transferee() != MemberId.NONE)) {
      return;
    }
    lastReason = move.reason();
    checksUntilRetry = RETRY_CHECKS;
    consensus.offerUrgent(
        stepsDown
            ? new ConsensusEvent.Feed(new Input.StepDown(move.successor()))
            : new ConsensusEvent.Transfer(move.successor(), new CompletableFuture<>()));
    LOG.atWarn()
        .addKeyValue("member", MemberId.format(move.successor()))
        .addKeyValue("reason", describe(move.reason()))
        .log("transferring leadership to a healthier voter");
  }

  private static String describe(LeadershipRule.Reason reason) {
    return switch (reason) {
      case NO_QUORUM -> "the entries of this member reach no quorum";
      case SICK -> "this member is starved or full, or does not persist or apply committed entries";
      case BETTER_CONNECTED -> "that voter reaches more voters than this member";
    };
  }

  private static List<LeadershipRule.Candidate> successorCandidates(
      RaftStatus status, List<Member> members) {
    List<Long> tieBreakers = members.stream().filter(Member::isTieBreaker).map(Member::id).toList();
    return status.successors().stream()
        .filter(peer -> !tieBreakers.contains(peer.getKey()))
        .map(peer ->
            new LeadershipRule.Candidate(
                peer.getKey(), peer.getValue().match(), !peer.getValue().isEligible()))
        .toList();
  }
}
