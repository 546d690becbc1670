package io.coxswain.operator.observe;

import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.OwnContainer;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Explains why pods are not running, with the message of the responsible component: the API server
/// for a rejected pod, the scheduler for an unschedulable one, or the kubelet for a container that
/// cannot start.
final class PodBlockers {
  /// How long a pod may be unschedulable before it is reported. A brief wait for a volume or a new
  /// node is normal.
  private static final Duration SCHEDULING_GRACE = Duration.ofSeconds(10);

  /// The StatefulSet controller retries at least every 1000 s, so an older FailedCreate Event is
  /// obsolete.
  private static final Duration EVENT_AGE_MAX = Duration.ofMinutes(20);

  private static final Set<String> WAITING =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "CreateContainerConfigError",
          "CreateContainerError",
          "RunContainerError");

  /// Matches the StatefulSet controller's FailedCreate message for a pod or its PVC.
  private static final Pattern REFUSED =
      Pattern.compile(
          "Create (?:Claim \\S+ )?Pod (\\S+) in StatefulSet \\S+ failed error: (.*)",
          Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

  private PodBlockers() {}

  /// Returns the reason for each blocked pod, by pod name.
  ///
  /// @param pods the existing pods
  /// @param nodes all nodes; empty if unknown
  /// @param refusals the Events of pods that could not be created
  static SortedMap<String, String> reasonsByPod(
      List<Pod> pods, Map<String, NodeView> nodes, List<Event> refusals, Instant now) {
    SortedMap<String, String> found = new TreeMap<>();
    refusals.stream()
        .filter(event -> isRecent(event.getLastTimestamp(), now))
        .sorted(Comparator.comparing(event -> String.valueOf(event.getLastTimestamp())))
        .map(event -> REFUSED.matcher(String.valueOf(event.getMessage())))
        .filter(Matcher::matches)
        .forEach(refused -> found.put(refused.group(1), refused.group(2)));
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      found.remove(name);
      unschedulableReason(pod, now)
          .or(() -> unreachableNodeReason(pod, nodes))
          .or(() -> waitingReason(pod))
          .ifPresent(why -> found.put(name, why));
    }
    return found;
  }

  private static boolean isRecent(@Nullable String time, Instant now) {
    return time == null || Instant.parse(time).plus(EVENT_AGE_MAX).isAfter(now);
  }

  private static Optional<String> unschedulableReason(Pod pod, Instant now) {
    return Optional.ofNullable(pod.getStatus())
        .map(status -> status.getConditions())
        .orElse(List.of())
        .stream()
        .filter(condition -> "PodScheduled".equals(condition.getType()))
        .filter(condition -> "Unschedulable".equals(condition.getReason()))
        .filter(condition -> isPastGrace(condition, now))
        .map(condition -> "the pod is unschedulable: " + condition.getMessage())
        .findFirst();
  }

  /// Reports that a pod's node is unreachable. Kubernetes does not replace such a pod until an
  /// administrator declares the node lost.
  private static Optional<String> unreachableNodeReason(Pod pod, Map<String, NodeView> nodes) {
    return Optional.ofNullable(pod.getSpec())
        .flatMap(spec -> Optional.ofNullable(spec.getNodeName()))
        .flatMap(node -> Optional.ofNullable(nodes.get(node)))
        .filter(node -> !node.reachable())
        .map(node ->
            "its node %s is unreachable; if the node is permanently lost, run kubectl delete node %s"
                .formatted(node.name(), node.name()));
  }

  private static boolean isPastGrace(PodCondition condition, Instant now) {
    String since = condition.getLastTransitionTime();
    return since == null || Instant.parse(since).plus(SCHEDULING_GRACE).isBefore(now);
  }

  /// Why a container of the pod cannot start. Sidecars and injected init containers block the pod
  /// too, so they are included, with their names.
  private static Optional<String> waitingReason(Pod pod) {
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(status ->
            Stream.concat(
                status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()))
        .flatMap(container ->
            Optional.ofNullable(container.getState())
                .map(state -> state.getWaiting())
                .filter(state -> WAITING.contains(state.getReason()))
                .map(state ->
                    OwnContainer.name(pod).equals(container.getName())
                        ? describe(state)
                        : "container %s: %s".formatted(container.getName(), describe(state)))
                .stream())
        .findFirst();
  }

  private static String describe(ContainerStateWaiting waiting) {
    return waiting.getMessage() == null
        ? waiting.getReason()
        : "%s: %s".formatted(waiting.getReason(), waiting.getMessage());
  }
}
