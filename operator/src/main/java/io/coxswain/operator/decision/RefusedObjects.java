package io.coxswain.operator.decision;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ObjectView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The objects that the API server refused to let the operator apply. Steps that depend on them
/// wait, and all other steps proceed.
///
/// @param errors the API server's error message for each object
public record RefusedObjects(Map<ObjectView.Key, String> errors) {
  /// No object was refused.
  public static final RefusedObjects NONE = new RefusedObjects(Map.of());

  private static final Set<String> UNUSED_BY_PODS =
      Set.of("PodDisruptionBudget", "PersistentVolumeClaim", "NetworkPolicy");

  public RefusedObjects {
    errors = Map.copyOf(errors);
  }

  /// A blocked decision that lists the refused objects; empty if there are none.
  public Optional<Decision> asDecision() {
    return errors.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Decision.Blocked(
                Reason.OBJECTS_REFUSED,
                errors.entrySet().stream()
                    .map(entry ->
                        "%s %s: %s"
                            .formatted(
                                entry.getKey().kind(), entry.getKey().name(), entry.getValue()))
                    .sorted()
                    .collect(Collectors.joining("; "))));
  }

  /// Whether a step would be harmful or useless without one of the refused objects.
  public boolean blocks(Situation situation, Step step) {
    return errors.keySet().stream()
        .filter(object -> !situation.view().names().isOptional(object))
        // A rejected cert-manager Certificate blocks no step, because the members keep running with
        // their current certificates.
        .filter(object -> !object.kind().equals(CertificateSources.CERTIFICATE_KIND))
        .anyMatch(object -> dependsOn(situation, step, object.kind()));
  }

  private static boolean dependsOn(Situation situation, Step step, String kind) {
    return switch (step) {
      // These steps need every object except the PDB. A cluster may run without a PDB, but not
      // without the objects that control access to it, such as its NetworkPolicy.
      case Step.CreateStatefulSet _, Step.DeleteStatefulSet _, Step.OrphanPods _ ->
          !kind.equals("PodDisruptionBudget");
      // The replacement pod needs these objects to start.
      case Step.EvictPod _, Step.DeletePod _ -> !UNUSED_BY_PODS.contains(kind);
      // Adding a member is never urgent, so any rejected object blocks it. PVCs are the exception,
      // because the operator's write to them only records ownership.
      case Step.AddLearner _ -> !kind.equals("PersistentVolumeClaim");
      case Step.BeginOperation(OperationStatus operation) ->
          !kind.equals("PersistentVolumeClaim")
              && operation.type() == OperationStatus.Type.ADD_MEMBER
              && operation.leaving() == null;
      case Step.Promote _ -> kind.equals("PodDisruptionBudget");
      case Step.ResizeStatefulSet(var present, int replicas) ->
          replicas > present.replicas()
              && kind.equals("ConfigMap")
              && (hasUnstartedMember(situation)
                  || Restores.restoreAwaitingActivation(situation.view()).isPresent());
      // Only the members ConfigMap keeps a copy's old data from starting once its isolation ends.
      case Step.RecordOrigin _ ->
          kind.equals("ConfigMap") && Restores.hasReplacedCopy(situation.view());
      case Step.RecordInitialMembers _,
          Step.BeginRecovery _,
          Step.BeginTask _,
          Step.RecordTasks _,
          Step.MarkDataDiffers _,
          Step.DisarmAlarm _,
          Step.StartRestore _,
          Step.SetRestore _,
          Step.CreateFirstVolume _,
          Step.DeleteRestorePod _,
          Step.RequestSwitchover _,
          Step.ChangeUsers _,
          Step.ChangeLimits _,
          Step.UpdateSites _,
          Step.SetVersion _,
          Step.RaiseFeatureLevel _,
          Step.UpdateTemplate _,
          Step.RemoveMember _,
          Step.ChangePeerUrl _,
          Step.MoveLeader _,
          Step.SetTiming _,
          Step.SetTimingPolicy _,
          Step.ConfigureSpace _,
          Step.DeleteVolume _,
          Step.AdoptVolume _,
          Step.GrowVolume _ ->
          false;
    };
  }

  /// Whether a listed member has never started, and so needs the members ConfigMap to join. If the
  /// member list is unknown, a member that was being added is assumed to be in it.
  private static boolean hasUnstartedMember(Situation situation) {
    if (situation.view().membership().isPresent()) {
      return situation.members().values().stream().anyMatch(member -> !member.hasStarted());
    }
    StoreClusterStatus status = situation.view().status();
    return Optional.ofNullable(status.learners()).orElse(0) > 0
        || Optional.ofNullable(status.operation())
            .filter(operation -> operation.type() == OperationStatus.Type.ADD_MEMBER)
            .isPresent();
  }
}
