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

/// Objects that the API server does not let the operator bring to what they should be. Steps that rely on
/// them rest; all others go on.
///
/// @param words what the API server said of each
public record RefusedObjects(Map<ObjectView.Key, String> words) {
  /// Everything is as it should be.
  public static final RefusedObjects NONE = new RefusedObjects(Map.of());

  private static final Set<String> UNUSED_BY_PODS =
      Set.of("PodDisruptionBudget", "PersistentVolumeClaim", "NetworkPolicy");

  public RefusedObjects {
    words = Map.copyOf(words);
  }

  /// What to say of them; empty: there are none.
  public Optional<Decision> told() {
    return words.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Decision.Blocked(
                Reason.OBJECTS_REFUSED,
                words.entrySet().stream()
                    .map(entry ->
                        "%s %s: %s"
                            .formatted(
                                entry.getKey().kind(), entry.getKey().name(), entry.getValue()))
                    .sorted()
                    .collect(Collectors.joining("; "))));
  }

  /// Whether a step would do harm, or come to nothing, without one of them.
  public boolean stop(Situation situation, Step step) {
    return words.keySet().stream()
        .filter(object -> !situation.view().names().isOptional(object))
        // Members run on with the certificates that they have.
        .filter(object -> !object.kind().equals(CertificateSources.CERTIFICATE_KIND))
        .anyMatch(object -> relies(situation, step, object.kind()));
  }

  private static boolean relies(Situation situation, Step step, String kind) {
    return switch (step) {
      // A cluster that drains may take down is better than none. One that is open to all is not.
      case Step.CreateStatefulSet _, Step.DeleteStatefulSet _, Step.OrphanPods _ ->
          !kind.equals("PodDisruptionBudget");
      // A pod needs them to come back.
      case Step.EvictPod _, Step.DeletePod _ -> !UNUSED_BY_PODS.contains(kind);
      // Nobody is in need of one member more. On volumes it is only noted whose they are.
      case Step.AddLearner _ -> !kind.equals("PersistentVolumeClaim");
      case Step.BeginOperation(OperationStatus operation) ->
          !kind.equals("PersistentVolumeClaim")
              && operation.type() == OperationStatus.Type.ADD_MEMBER
              && operation.leaving() == null;
      case Step.Promote _ -> kind.equals("PodDisruptionBudget");
      case Step.ResizeStatefulSet(var present, int replicas) ->
          replicas > present.replicas()
              && kind.equals("ConfigMap")
              && (newcomer(situation) || Restores.toStartFrom(situation.view()).isPresent());
      case Step.LatchBirth _,
          Step.BeginRecovery _,
          Step.BeginTask _,
          Step.RecordTasks _,
          Step.StartRestore _,
          Step.SetRestore _,
          Step.CreateFirstVolume _,
          Step.DeleteRestorePod _,
          Step.OrderSwitch _,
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

  /// Whether a listed member has never run: it learns from a ConfigMap whom to join. Where the list is unknown, one that was to be added may be
  /// in it.
  private static boolean newcomer(Situation situation) {
    if (situation.view().membership().isPresent()) {
      return situation.members().values().stream().anyMatch(member -> !member.started());
    }
    StoreClusterStatus status = situation.view().status();
    return Optional.ofNullable(status.learners()).orElse(0) > 0
        || Optional.ofNullable(status.operation())
            .filter(operation -> operation.type() == OperationStatus.Type.ADD_MEMBER)
            .isPresent();
  }
}
