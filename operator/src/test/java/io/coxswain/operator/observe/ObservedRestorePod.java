package io.coxswain.operator.observe;

import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.AuxiliaryView.AuxiliaryPodView;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes the status of a restore pod as the scheduler and the kubelet do, and reads it with the operator's real reader.
public final class ObservedRestorePod {
  private final Pod pod;
  private final boolean sidecar;
  private int failures;

  /// @param sidecar whether a webhook has added a container that never exits
  public ObservedRestorePod(Pod pod, boolean sidecar, Instant now) {
    this.pod = pod;
    this.sidecar = sidecar;
    pod.getMetadata().setUid("uid-of-" + pod.getMetadata().getName() + "-" + now);
    pod.getMetadata().setCreationTimestamp(now.toString());
    pod.setStatus(new PodStatus());
    pod.getStatus().setPhase("Pending");
  }

  public void findNoNode() {
    PodCondition condition = new PodCondition();
    condition.setType("PodScheduled");
    condition.setReason("Unschedulable");
    condition.setMessage("3 node(s) didn't match PersistentVolume's node affinity");
    condition.setLastTransitionTime(pod.getMetadata().getCreationTimestamp());
    pod.getStatus().setConditions(List.of(condition));
  }

  public void run() {
    set("Running", new ContainerState(new ContainerStateRunning(), null, null), null);
  }

  public void succeed(String result) {
    set(sidecar ? "Running" : "Succeeded", exit(0, result), null);
  }

  /// The container exits, and waits for its restart.
  public void fail(String message) {
    set(
        "Running",
        new ContainerState(null, null, new ContainerStateWaiting(null, "CrashLoopBackOff")),
        exit(1, message));
    failures++;
  }

  public void evict(Instant now) {
    set("Failed", exit(137, ""), null);
    PodCondition condition = new PodCondition();
    condition.setType("DisruptionTarget");
    condition.setLastTransitionTime(now.toString());
    pod.getStatus().setConditions(List.of(condition));
    pod.getStatus().setReason("Evicted");
    pod.getStatus()
        .setMessage(
            "Pod ephemeral local storage usage exceeds the total limit of containers 100Mi. ");
  }

  public AuxiliaryPodView view(Instant now) {
    return AuxiliaryPodViews.of(AuxiliaryPod.RESTORE, pod, now, Optional::empty);
  }

  private void set(String phase, ContainerState state, @Nullable ContainerState last) {
    ContainerStatus own = new ContainerStatus();
    own.setName(AuxiliaryPod.RESTORE.label());
    own.setRestartCount(failures);
    own.setState(state);
    own.setLastState(last);
    ContainerStatus proxy = new ContainerStatus();
    proxy.setName("proxy");
    proxy.setRestartCount(1);
    proxy.setState(new ContainerState(new ContainerStateRunning(), null, null));
    proxy.setLastState(exit(1, "the proxy lost its control plane"));
    pod.getStatus().setPhase(phase);
    pod.getStatus().setConditions(List.of());
    pod.getStatus().setContainerStatuses(sidecar ? List.of(proxy, own) : List.of(own));
  }

  private static ContainerState exit(int code, String message) {
    ContainerStateTerminated end = new ContainerStateTerminated();
    end.setExitCode(code);
    end.setMessage(message);
    return new ContainerState(null, end, null);
  }
}
