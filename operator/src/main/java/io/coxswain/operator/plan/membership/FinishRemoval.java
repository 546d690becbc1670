package io.coxswain.operator.plan.membership;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.FreshVolume;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeView;
import java.util.Optional;

/// Deletes the pod of a removed member, and then its PVC if the operator removed the member. It
/// waits until the member has left the confirmed member list, because its vote and data count until
/// then.
public final class FinishRemoval implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    Optional<StatefulSetView> set = view.statefulSet();
    Optional<Integer> listed = situation.replicasForMembers();
    boolean settled = view.membership().filter(list -> !list.changing()).isPresent();
    if (set.isEmpty() || listed.isEmpty() || !settled) {
      return Optional.empty();
    }
    if (set.get().replicas() > listed.get()) {
      int replicas = set.get().replicas() - 1;
      return Optional.of(
          new Decision.Act(
              new Step.ResizeStatefulSet(set.get(), replicas),
              Reason.SCALING_IN,
              "%s is no longer a member; deleting its pod".formatted(view.names().pod(replicas))));
    }
    return Removals.awaitingCleanup(view)
        .flatMap(operation ->
            Removals.volumeToDelete(view, operation)
                .flatMap(volume ->
                    Removals.hasHighestOrdinal(view, operation.member())
                        ? cleanUpHighestOrdinal(view, set.get(), volume)
                        : Optional.of(cleanUpInnerOrdinal(view, operation, volume))))
        .or(() -> deleteUnboundVolume(view, set.get()));
  }

  /// Deletes a surplus PVC that was never bound, for example because its storage class does not
  /// exist. It would block the next member with that ordinal.
  private static Optional<Decision> deleteUnboundVolume(ClusterView view, StatefulSetView set) {
    return view.volumes().values().stream()
        .filter(volume -> view.owns(volume) && !volume.mayHoldData() && !volume.isDeleting())
        .filter(volume -> view.names().ordinal(volume.pod()).orElse(0) >= set.replicas())
        .filter(volume -> !view.pods().containsKey(volume.pod()))
        .map(FinishRemoval::delete)
        .findFirst();
  }

  private static Optional<Decision> cleanUpHighestOrdinal(
      ClusterView view, StatefulSetView set, VolumeView volume) {
    if (view.names().ordinal(volume.pod()).orElse(0) < set.replicas()) {
      return Optional.empty();
    }
    PodView pod = view.pods().get(volume.pod());
    if (pod != null) {
      return FreshVolume.isStuck(view, pod)
          ? Optional.of(
              new Decision.Act(
                  new Step.DeletePod(pod),
                  Reason.SCALING_IN,
                  "%s is no longer a member and its node is unreachable; force-deleting its pod"
                      .formatted(pod.name())))
          : Optional.empty();
    }
    return volume.isDeleting() ? Optional.empty() : Optional.of(delete(volume));
  }

  private static Decision cleanUpInnerOrdinal(
      ClusterView view, OperationStatus operation, VolumeView volume) {
    Reason reason =
        switch (operation.type()) {
          case REPLACE_MEMBER, REPLACE_ON_REQUEST -> Reason.REPLACING;
          case MIGRATE_VOLUME -> Reason.MIGRATING_VOLUMES;
          case ADD_MEMBER -> Reason.DEADLINE_EXCEEDED;
          case REMOVE_MEMBER -> Reason.SCALING_IN;
        };
    return FreshVolume.planNextStep(view, volume, reason, deletionMessage(volume));
  }

  private static Decision delete(VolumeView volume) {
    return new Decision.Act(
        new Step.DeleteVolume(volume), Reason.SCALING_IN, deletionMessage(volume));
  }

  private static String deletionMessage(VolumeView volume) {
    return "%s is no longer a member; deleting its PVC".formatted(volume.pod());
  }
}
