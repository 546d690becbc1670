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

/// Moves the lead to a member that suits better ([LeaderChoice]): off a node that is about to be
/// drained, to where the user wants it. Comes last, so that a transfer that fails again and again holds nothing up. An unfit leader goes by itself.
final class PlaceLeader implements Rule {
  /// The user's wishes wait until a member that has just come back has proved itself.
  private static final Set<Objection> PATIENT = EnumSet.of(Objection.AVOIDED, Objection.ELSEWHERE);

  @Override
  public Optional<Decision> consider(Situation situation) {
    return situation
        .view()
        .confirmedLeader()
        // The store chooses the leader's site.
        .filter(_ -> situation.view().sites().remoteLeader().isEmpty())
        .flatMap(leader ->
            LeaderTransfer.heir(situation, other -> wouldStay(situation, leader, other))
                .flatMap(heir -> move(situation, leader, heir)));
  }

  /// A rolling restart takes leadership from the last member that it has to restart. If that restart is held up, the two would alternate.
  private static boolean wouldStay(Situation situation, LeaderView leader, MemberId other) {
    return Restarts.isPending(situation.view(), leader.pod())
        || !Restarts.isPending(situation.view(), situation.podOf(other));
  }

  private static Optional<Decision> move(Situation situation, LeaderView leader, MemberId heir) {
    String pod = situation.podOf(heir);
    boolean settled =
        situation.view().votersHealthyFor(situation.view().spec().wantedUpdate().stable());
    return LeaderChoice.reasonToMove(situation, leader.pod(), pod)
        .filter(objection -> objection != Objection.UNFIT)
        .filter(objection -> settled || !PATIENT.contains(objection))
        .map(objection ->
            new Decision.Act(
                new Step.MoveLeader(pod, heir),
                Reason.PLACING_LEADER,
                "transferring leadership from %s to %s: %s"
                    .formatted(leader.pod(), pod, objection.against(leader.pod()))));
  }
}
