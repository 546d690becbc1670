package io.coxswain.operator.operation;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.Optional;

/// Gives a new volume to a pod that cannot be removed by scaling the StatefulSet down. The PVC is
/// deleted before the pod, so that the StatefulSet creates a new PVC for the next pod.
public final class FreshVolume {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  /// How long a terminating pod must be unresponsive before its node is presumed gone: four times a
  /// member's termination grace period.
  private static final Duration NODE_GONE_AFTER = Duration.ofMinutes(2);

  private FreshVolume() {}

  /// The next step in replacing the volume.
  ///
  /// @param why the message for the deletion of the old PVC
  public static Decision planNextStep(ClusterView view, VolumeView old, Reason reason, String why) {
    if (!old.isDeleting()) {
      return new Decision.Act(new Step.DeleteVolume(old), reason, why);
    }
    return Optional.ofNullable(view.pods().get(old.pod()))
        .filter(pod -> !pod.deleting() || isStuck(view, pod))
        .<Decision>map(pod ->
            new Decision.Act(
                new Step.DeletePod(pod),
                reason,
                "recreating pod %s with a new volume".formatted(pod.name())))
        .orElseGet(() ->
            new Decision.Wait(
                reason, "waiting for the old PVC %s to be deleted".formatted(old.name()), RECHECK));
  }

  /// Whether a terminating pod has been unresponsive for so long that its node may be gone. Only a
  /// removed member's pod may then be force-deleted, because the process may still be running.
  public static boolean isStuck(ClusterView view, PodView pod) {
    return pod.deleting() && view.isUnresponsiveFor(pod, NODE_GONE_AFTER);
  }
}
