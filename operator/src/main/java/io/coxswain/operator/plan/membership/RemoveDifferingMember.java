package io.coxswain.operator.plan.membership;

import io.coxswain.operator.assess.membership.CorruptAlarms;
import io.coxswain.operator.assess.membership.HashVerdict;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.LeaderTransfer;
import io.coxswain.operator.operation.StabilityGate;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Ends a CORRUPT alarm whose [HashVerdict] is clear. For each member that differs from the
/// majority, it marks the PVC and removes the member. It then disarms the alarms of those members.
///
/// Every step rests on the current hashes. The mark is the only record: it keeps the PVC, and lets
/// the next reconcile disarm the alarm after a crash or a lost status. [ScaleByOne] adds a new member
/// once a person has deleted the PVC.
public final class RemoveDifferingMember implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(1);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    return HashVerdict.of(view)
        .flatMap(verdict ->
            switch (verdict) {
              case HashVerdict.Undecided _ -> Optional.empty();
              case HashVerdict.Pending(String member) ->
                  Optional.of(waitDecision("waiting for the data hash of " + member));
              case HashVerdict.Majority(List<MemberId> differing) ->
                  differing.isEmpty() ? planDisarm(view) : planRemoval(situation, differing);
            });
  }

  private static Optional<Decision> planDisarm(ClusterView view) {
    return CorruptAlarms.findRemovedAsDiffering(view)
        .map(removed ->
            stepDecision(
                new Step.DisarmAlarm(removed),
                "disarming the CORRUPT alarm of the removed member " + removed));
  }

  /// Removes the leader last, so that leadership goes to a member that agrees.
  private static Optional<Decision> planRemoval(Situation situation, List<MemberId> differing) {
    MemberId leader = situation.view().confirmedLeader().orElseThrow().report().memberId();
    return differing.stream()
        .filter(situation::isLocal)
        .min(Comparator.comparing(leader::equals))
        .map(id -> planNextStep(situation, id, id.equals(leader)));
  }

  private static Decision planNextStep(Situation situation, MemberId id, boolean leads) {
    ClusterView view = situation.view();
    String pod = situation.podOf(id);
    String differs = "the data of %s differs from that of the majority".formatted(pod);
    VolumeView volume = view.volumes().get(view.names().volume(pod));
    if (volume == null) {
      return waitDecision(differs + "; waiting to see its PVC, which must be kept");
    }
    if (!volume.differingMemberId().equals(Optional.of(id.toString()))) {
      return stepDecision(
          new Step.MarkDataDiffers(volume, id), differs + "; keeping its PVC " + volume.name());
    }
    Optional<String> obstacle = reasonToWait(situation, id);
    if (obstacle.isPresent()) {
      return waitDecision(differs + "; " + obstacle.get());
    }
    return leads
        ? LeaderTransfer.planAwayFrom(situation, id, Reason.REPLACING, "it is removed")
        : stepDecision(
            new Step.RemoveMember(pod, id, ScaleByOne.membershipIndex(view)),
            differs + "; removing it from the member list");
  }

  private static Optional<String> reasonToWait(Situation situation, MemberId id) {
    ClusterView view = situation.view();
    if (view.membership().orElseThrow().changing()) {
      return Optional.of("waiting for a membership change to complete");
    }
    Health health = situation.health().orElseThrow();
    int others = health.healthyCount() - (health.healthy().contains(id) ? 1 : 0);
    int remaining = health.voterCount() - (health.voters().contains(id) ? 1 : 0);
    return QuorumMath.canCommit(remaining, others)
        ? StabilityGate.checkLinksForRemoval(situation, id)
        : Optional.of(
            "it is removed when the other members form a quorum without it; unhealthy: "
                + String.join(", ", health.unhealthyPods(view)));
  }

  private static Decision stepDecision(Step step, String message) {
    return new Decision.Act(step, Reason.REPLACING, message);
  }

  private static Decision waitDecision(String message) {
    return new Decision.Wait(Reason.WAITING_FOR_HEALTH, message, RECHECK);
  }
}
