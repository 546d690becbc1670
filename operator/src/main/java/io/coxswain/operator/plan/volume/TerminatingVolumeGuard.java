package io.coxswain.operator.plan.volume;

import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Holds back two kinds of step, from any rule: stopping a pod whose Terminating PVC holds data
/// that the cluster still needs ([TerminatingVolumes]), and removing the last voter whose PVC is
/// not Terminating.
public final class TerminatingVolumeGuard {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  private TerminatingVolumeGuard() {}

  /// The decision that replaces the step; empty if the step is safe.
  public static Optional<Decision> check(ClusterView view, Decision.Act act) {
    if (act.step() instanceof Step.RemoveMember removal
        && TerminatingVolumes.holdsOnlySafeCopy(view, removal.pod())) {
      return Optional.of(
          new Decision.Wait(
              Reason.VOLUME_TERMINATING,
              "%s is the only voter whose PVC is not Terminating; it is removed when the data has moved to a new volume"
                  .formatted(removal.pod()),
              RECHECK));
    }
    return stoppedPods(view, act.step()).stream()
        .filter(pod -> TerminatingVolumes.holdsNeededCopy(view, pod))
        .findFirst()
        .map(pod -> waitOrBlock(view, act, pod))
        .or(() -> awaitOpenBudget(view, act.step()));
  }

  /// The PDB refuses the evictions of all pods while one must be protected.
  private static Optional<Decision> awaitOpenBudget(ClusterView view, Step step) {
    return step instanceof Step.EvictPod(PodView evicted)
        ? TerminatingVolumes.firstWithNeededCopy(view)
            .map(pod ->
                new Decision.Wait(
                    Reason.VOLUME_TERMINATING,
                    "%s restarts when the data of %s has moved off its Terminating PVC"
                        .formatted(evicted.name(), pod),
                    RECHECK))
        : Optional.empty();
  }

  private static List<String> stoppedPods(ClusterView view, Step step) {
    return switch (step) {
      case Step.EvictPod(PodView pod) -> List.of(pod.name());
      case Step.DeletePod(PodView pod) -> List.of(pod.name());
      case Step.ResizeStatefulSet resize -> podsFromOrdinal(view, resize.replicas());
      case Step.DeleteStatefulSet _ -> podsFromOrdinal(view, 0);
      default -> List.of();
    };
  }

  private static List<String> podsFromOrdinal(ClusterView view, int ordinal) {
    return view.pods().keySet().stream()
        .filter(pod -> view.names().ordinal(pod).orElseThrow() >= ordinal)
        .toList();
  }

  /// Returns a wait if a volume migration will make the step safe. Returns a blocked decision
  /// during hibernation, a restore or quorum loss, and for an isolated pod, when no migration can
  /// run.
  private static Decision waitOrBlock(ClusterView view, Decision.Act act, String pod) {
    String danger = TerminatingVolumes.describeDataLoss(view, pod);
    if (view.spec().hibernates()) {
      return new Decision.Blocked(
          Reason.VOLUME_TERMINATING,
          danger
              + "; set spec.replicas back, and hibernate when the data has moved to a new volume");
    }
    boolean migrates =
        act.reason() != Reason.RESTORING
            && view.confirmedLeader().isPresent()
            && !Origins.isIsolated(view, pod);
    return migrates
        ? new Decision.Wait(
            Reason.VOLUME_TERMINATING,
            danger + "; it restarts when the data has moved to a new volume",
            RECHECK)
        : new Decision.Blocked(
            Reason.VOLUME_TERMINATING,
            "%s; on hold: %s; see docs/runbooks/pvc-deleted.md".formatted(danger, act.message()));
  }
}
