package io.coxswain.operator.observe;

import io.coxswain.operator.view.OwnContainer;
import io.coxswain.operator.view.PodView;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.List;
import java.util.Optional;

/// A container that a webhook puts before the store in every pod of the model. The container statuses go through the operator's real reader.
public enum ModelSidecar {
  NONE,
  RUNNING,
  /// It exits and is restarted every few seconds.
  CRASHING;

  private static final long CRASH_EVERY_MILLIS = 3000;

  /// What the operator observes of a pod.
  ///
  /// @param alone the pod as it would be without a sidecar
  public PodView observe(PodView alone, long upMillis) {
    if (this == NONE) {
      return alone;
    }
    ContainerStatus proxy =
        this == RUNNING
            ? status("proxy", true, 0, Optional.empty())
            : status(
                "proxy",
                true,
                Math.toIntExact(upMillis / CRASH_EVERY_MILLIS),
                Optional.of("exit code 1: the proxy lost its control plane"));
    Pod pod = new Pod();
    pod.setMetadata(new ObjectMeta());
    pod.setStatus(new PodStatus());
    pod.getStatus()
        .setContainerStatuses(
            List.of(
                proxy,
                status(OwnContainer.STORE, alone.running(), alone.restarts(), alone.lastError())));
    PodView read = Views.of(pod);
    return alone
        .withRunning(read.running())
        .withRestarts(read.restarts())
        .withLastError(read.lastError());
  }

  private static ContainerStatus status(
      String name, boolean running, int restarts, Optional<String> lastError) {
    ContainerStatus status = new ContainerStatus();
    status.setName(name);
    status.setRestartCount(restarts);
    status.setState(new ContainerState(running ? new ContainerStateRunning() : null, null, null));
    lastError.ifPresent(error -> {
      String[] codeAndMessage = error.substring("exit code ".length()).split(": ", 2);
      ContainerStateTerminated end = new ContainerStateTerminated();
      end.setExitCode(Integer.valueOf(codeAndMessage[0]));
      end.setMessage(codeAndMessage.length > 1 ? codeAndMessage[1] : null);
      status.setLastState(new ContainerState(null, end, null));
    });
    return status;
  }
}
