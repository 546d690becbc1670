package io.coxswain.operator.view;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/// Finds Coxswain's container in a member or auxiliary pod. The lookup is by name, because
/// admission webhooks can add sidecars at any position.
public final class OwnContainer {
  /// The name of a member's container.
  public static final String STORE = "store";

  private OwnContainer() {}

  /// The container's name. An auxiliary pod's container is named after the pod's kind.
  public static String name(Pod pod) {
    return Optional.ofNullable(pod.getMetadata().getLabels())
        .filter(labels -> labels.containsKey(AuxiliaryPod.OF_LABEL))
        .map(labels -> labels.get(AuxiliaryPod.KIND_LABEL))
        .orElse(STORE);
  }

  /// The container's status; empty until the kubelet reports it.
  public static Optional<ContainerStatus> status(Pod pod) {
    String name = name(pod);
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(status -> status.getContainerStatuses().stream())
        .filter(container -> name.equals(container.getName()))
        .findFirst();
  }
}
