package io.coxswain.operator.observe;

import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.AuxiliaryView.AuxiliaryPodView;
import io.coxswain.operator.view.OwnContainer;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reads a backup, restore, import or replicator pod into an [AuxiliaryPodView].
final class AuxiliaryPodViews {
  private AuxiliaryPodViews() {}

  /// @param failedMount looks up why a volume of the pod cannot be mounted
  static AuxiliaryPodView of(
      AuxiliaryPod kind, Pod pod, Instant now, Supplier<Optional<String>> failedMount) {
    PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    // Detect success from the restore container's exit code, because a sidecar keeps the pod
    // Running after that container has exited.
    Optional<ContainerStateTerminated> success =
        OwnContainer.status(pod)
            .filter(_ -> kind == AuxiliaryPod.RESTORE)
            .map(ContainerStatus::getState)
            .map(ContainerState::getTerminated)
            .filter(end -> end.getExitCode() == 0);
    String phase = success.isPresent() ? "Succeeded" : String.valueOf(status.getPhase());
    String message =
        success
            .map(AuxiliaryPodViews::describeTermination)
            .or(() ->
                phase.equals("Failed")
                    ? Optional.of(describeEviction(pod, status))
                    : Optional.empty())
            .or(() ->
                PodBlockers.reasonsByPod(List.of(pod), Map.of(), List.of(), now).values().stream()
                    .findFirst())
            .or(() -> lastExit(pod).map(AuxiliaryPodViews::describeTermination))
            .or(() -> phase.equals("Pending") ? failedMount.get() : Optional.empty())
            .orElse("");
    return new AuxiliaryPodView(
        kind,
        Views.of(pod),
        phase,
        message,
        timeSinceLastChange(pod, status, now),
        Optional.empty());
  }

  private static String describeEviction(Pod pod, PodStatus status) {
    return "the pod %s was %s: %s"
        .formatted(
            pod.getMetadata().getName(),
            "Evicted".equals(status.getReason()) ? "evicted" : "stopped by its node",
            Objects.requireNonNullElse(status.getMessage(), "see kubectl describe pod").strip());
  }

  private static Optional<ContainerStateTerminated> lastExit(Pod pod) {
    return OwnContainer.status(pod).stream()
        .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
        .filter(Objects::nonNull)
        .map(ContainerState::getTerminated)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /// Summarizes a container's termination in one line. After a failure, at most the last line of
  /// the termination message is used, because the message can be the tail of the container's logs.
  private static String describeTermination(ContainerStateTerminated end) {
    List<String> lines = Objects.requireNonNullElse(end.getMessage(), "").strip().lines().toList();
    if (end.getExitCode() == 0) {
      return String.join(" ", lines);
    }
    return end.getExitCode() == 1 && !lines.isEmpty()
        ? lines.getLast()
        : "the container terminated with exit code %d (%s)"
            .formatted(end.getExitCode(), end.getReason());
  }

  private static Duration timeSinceLastChange(Pod pod, PodStatus status, Instant now) {
    return Stream.concat(
            Stream.of(pod.getMetadata().getCreationTimestamp()),
            status.getConditions().stream().map(PodCondition::getLastTransitionTime))
        .filter(Objects::nonNull)
        .map(Instant::parse)
        .max(Comparator.naturalOrder())
        .map(since -> Duration.between(since, now))
        .orElse(Duration.ZERO);
  }
}
