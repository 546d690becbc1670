package io.coxswain.operator.plan;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.LeaderChoice;
import io.coxswain.operator.operation.LeaderChoice.Objection;
import io.coxswain.operator.operation.LeaderTransfer;
import io.coxswain.operator.operation.Restarts;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.LeaderView;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Transfers leadership to a better member ([LeaderChoice]): away from a node that is about to be
/// drained, or to where the user prefers it. It runs after repairs and updates, so a failing
/// transfer does not delay them. A leader that is ineligible to lead transfers leadership by
/// itself.
final class PlaceLeader implements Rule {
  /// User preferences apply only once the voters are stable, so that a member that has just
  /// restarted does not become the leader.
  private static final Set<Objection> REQUIRE_STABILITY =
      EnumSet.of(Objection.AVOIDED, Objection.ELSEWHERE);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return situation
        .view()
        .confirmedLeader()
        // Leave a leader in another site alone, because the members choose the leader's site
        // themselves.
        .filter(_ -> situation.view().sites().remoteLeader().isEmpty())
        .flatMap(leader ->
            LeaderTransfer.localSuccessor(
                    situation, other -> wouldKeepLeadership(situation, leader, other))
                .flatMap(successor -> planTransfer(situation, leader, successor)));
  }

  /// Whether `other` would stay the leader after a transfer. A rolling restart moves leadership
  /// away from the last member to restart. If that restart is delayed, this rule must not move
  /// leadership back, or the transfers would repeat indefinitely.
  private static boolean wouldKeepLeadership(
      Situation situation, LeaderView leader, MemberId other) {
    return Restarts.isPending(situation.view(), leader.pod())
        || !Restarts.isPending(situation.view(), situation.podOf(other));
  }

  private static Optional<Decision> planTransfer(
      Situation situation, LeaderView leader, MemberId successor) {
    String pod = situation.podOf(successor);
    boolean settled =
        situation.view().votersHealthyFor(situation.view().spec().wantedUpdate().stable());
    return LeaderChoice.reasonToMove(situation, leader.pod(), pod)
        .filter(objection -> objection != Objection.UNFIT)
        .filter(objection -> settled || !REQUIRE_STABILITY.contains(objection))
        .map(objection ->
            new Decision.Act(
                new Step.MoveLeader(pod, successor),
                Reason.PLACING_LEADER,
                "transferring leadership from %s to %s: %s"
                    .formatted(leader.pod(), pod, objection.describe(leader.pod()))));
  }
}
