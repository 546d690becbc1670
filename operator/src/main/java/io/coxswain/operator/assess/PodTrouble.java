package io.coxswain.operator.assess;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.util.Optional;

/// Explains why a pod is not running, from its Kubernetes state.
public final class PodTrouble {
  private PodTrouble() {}

  /// A human-readable reason; empty if the pod's container is running.
  public static Optional<String> whyNotRunning(ClusterView view, String pod) {
    Optional<String> blocker = Optional.ofNullable(view.podBlockers().get(pod));
    if (blocker.isPresent()) {
      return blocker;
    }
    Optional<PodView> found = Optional.ofNullable(view.pods().get(pod));
    if (found.isEmpty()) {
      return Optional.of("its pod does not exist");
    }
    if (found.get().running()) {
      return Optional.empty();
    }
    if (found.get().lastError().isPresent()) {
      return found.get().lastError().map(PodTrouble::describeTermination);
    }
    String volume = view.names().volume(pod);
    boolean bound =
        Optional.ofNullable(view.volumes().get(volume)).filter(VolumeView::isBound).isPresent();
    return Optional.of(
        bound
            ? "its container has not started; see kubectl describe pod %s -n %s"
                .formatted(pod, view.names().namespace())
            : "its PVC %s is not bound".formatted(volume));
  }

  public static String describeTermination(String lastError) {
    return "its container terminated with " + lastError;
  }
}
