package io.coxswain.cli.cluster;

import io.coxswain.operator.view.OwnContainer;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/// Reads the status of a member's pod.
final class Pods {
  private Pods() {}

  /// Returns empty if the pod's main container is running.
  static Optional<String> whyNotRunning(Pod pod) {
    Optional<ContainerState> state = OwnContainer.status(pod).map(ContainerStatus::getState);
    if (state.map(ContainerState::getRunning).isPresent()) {
      return Optional.empty();
    }
    String why =
        state
            .map(ContainerState::getWaiting)
            .map(waiting -> waiting.getReason())
            .or(() -> state.map(ContainerState::getTerminated).map(ended -> ended.getReason()))
            .orElse(pod.getSpec().getNodeName() == null ? "not scheduled" : "starting");
    return Optional.of("its pod is not running (%s)".formatted(why));
  }
}
