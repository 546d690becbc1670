package io.coxswain.operator.plan.volume;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.decision.VolumeMigration;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.FreshVolume;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.operation.StabilityGate;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.StatefulSetView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Moves members to new volumes: for another storage class, a smaller size, or a larger size that
/// the class cannot expand to ([VolumeMigration]).
///
/// 1. The StatefulSet is recreated while its pods run, because its PVC template is immutable.
/// 2. An extra member joins and becomes a voter ([io.coxswain.operator.plan.membership.ScaleByOne]).
/// 3. Each member is removed, loses its PVC ([io.coxswain.operator.plan.membership.FinishRemoval]) and rejoins, the leader last.
/// 4. The extra member is removed.
public final class MigrateVolumes implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    boolean settled = view.membership().filter(list -> !list.changing()).isPresent();
    if (view.statefulSet().isEmpty() || !settled || situation.health().isEmpty()) {
      return Optional.empty();
    }
    if (WantedSpace.isSpecSizeTooSmall(view)) {
      return Optional.of(
          new Decision.Blocked(
              Reason.VOLUME_TOO_SMALL,
              "spec.storage.size %s is too small for the data, so the existing volumes are kept; raise it, or delete keys and compact"
                  .formatted(view.spec().storage().size())));
    }
    StatefulSetView set = view.statefulSet().get();
    if (set.deleting()) {
      return Optional.of(waitDecision("recreating the StatefulSet; its pods keep running"));
    }
    return VolumeMigration.hasOutdatedPvcTemplate(view, set)
        // Handle PVCs that this StoreCluster does not own first, because they would block
        // recreating the StatefulSet.
        ? Adoption.planNextStep(view).or(() -> Optional.of(recreateStatefulSet(situation, set)))
        : recreateUnboundVolume(view, set).or(() -> migrateNextMember(situation));
  }

  private static Decision recreateStatefulSet(Situation situation, StatefulSetView set) {
    return situation.health().orElseThrow().allVotersHealthy()
        ? stepDecision(
            new Step.OrphanPods(set),
            "spec.storage changed: recreating the StatefulSet while its pods keep running")
        : waitDecision(
            "the StatefulSet is recreated for the new spec.storage when all voters are healthy");
  }

  /// Recreates a PVC that was never bound, for example because its storage class does not exist,
  /// once the StatefulSet has a different PVC template.
  private static Optional<Decision> recreateUnboundVolume(ClusterView view, StatefulSetView set) {
    return view.volumes().values().stream()
        .filter(volume -> view.owns(volume) && !volume.mayHoldData())
        .filter(volume -> !volume.madeFrom().equals(set.volumesFrom()))
        .findFirst()
        .map(volume ->
            FreshVolume.planNextStep(
                view,
                volume,
                Reason.MIGRATING_VOLUMES,
                "PVC %s was never bound; recreating it".formatted(volume.name())));
  }

  /// Migrates the next member. If the temporary extra member has an outdated volume, it is migrated
  /// first, to prove that new volumes can be provisioned. However, a member whose PVC is
  /// Terminating goes before the extra member, so that the extra member's copy of the data is kept.
  private static Optional<Decision> migrateNextMember(Situation situation) {
    ClusterView view = situation.view();
    int replicas = view.spec().wantedReplicas();
    String spare = view.names().pod(replicas);
    boolean allVote =
        VolumeMigration.areAllVoters(situation.members(), view.names().pods(replicas + 1));
    if (!allVote || !VolumeMigration.isDue(view) || Removals.awaitingCleanup(view).isPresent()) {
      return Optional.empty();
    }
    boolean proven =
        Optional.ofNullable(view.volumes().get(view.names().volume(spare)))
            .filter(volume ->
                VolumeMigration.isFromCurrentSpec(view, volume.madeFrom()) && !volume.isDeleting())
            .isPresent();
    List<String> due = VolumeMigration.podsToMigrate(view);
    List<String> urgent =
        due.stream().filter(pod -> TerminatingVolumes.isUsedBy(view, pod)).toList();
    List<String> pods =
        urgent.isEmpty() || TerminatingVolumes.isUsedBy(view, spare)
            ? (proven ? due : List.of(spare))
            : urgent;
    String what = "the next volume is migrated";
    return Optional.of(
        (urgent.isEmpty()
                ? StabilityGate.checkForDisruption(situation, what)
                : StabilityGate.checkForRescue(situation, what))
            .map(MigrateVolumes::waitDecision)
            .orElseGet(() -> removeNextMember(situation, pods)));
  }

  private static Decision removeNextMember(Situation situation, List<String> pods) {
    ClusterView view = situation.view();
    LeaderView leader = view.confirmedLeader().orElseThrow();
    Comparator<String> leaderLast = Comparator.comparing(pod -> pod.equals(leader.pod()));
    String pod =
        pods.stream()
            .min(
                leaderLast.thenComparing(
                    name -> view.names().ordinal(name).orElse(0), Comparator.reverseOrder()))
            .orElseThrow();
    MemberReport.Listed member = situation.members().get(pod);
    Health health = situation.health().orElseThrow();
    if (member == null
        || !QuorumMath.mayRemoveHealthy(health.voterCount(), health.healthyCount())) {
      return waitDecision(
          "the volume of %s is migrated when the other members form a quorum without it"
              .formatted(pod));
    }
    Optional<String> brokenLink = StabilityGate.checkLinksForRemoval(situation, member.memberId());
    if (brokenLink.isPresent()) {
      return waitDecision(brokenLink.get());
    }
    return Removals.planNextStep(
        situation,
        Operations.begin(
            view,
            OperationStatus.Type.MIGRATE_VOLUME,
            pod,
            Removals.newRemovalRecord(view, pod, member.memberId())),
        Reason.MIGRATING_VOLUMES,
        "it will rejoin with a new volume");
  }

  private static Decision stepDecision(Step step, String message) {
    return new Decision.Act(step, Reason.MIGRATING_VOLUMES, message);
  }

  private static Decision waitDecision(String message) {
    return new Decision.Wait(Reason.MIGRATING_VOLUMES, message, RECHECK);
  }
}
