package io.coxswain.operator.assess.rollout;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the members that exit with `FORMAT_TOO_NEW`. Their data is intact and needs a newer image, so no repair may discard it.
public final class NewerFormat {
  private static final String CODE = "[FORMAT_TOO_NEW]";

  private NewerFormat() {}

  /// Whether a pod is not ready and its last termination message contains `FORMAT_TOO_NEW`.
  public static boolean isReported(PodView pod) {
    return !pod.ready() && pod.lastError().filter(message -> message.contains(CODE)).isPresent();
  }

  /// A message that names the affected pods and the remedy; empty if no pod is affected.
  public static Optional<String> describe(ClusterView view) {
    String pods =
        view.pods().values().stream()
            .filter(NewerFormat::isReported)
            .map(PodView::name)
            .collect(Collectors.joining(", "));
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s cannot read data that a newer version wrote (FORMAT_TOO_NEW); do not delete any PVC, and set spec.version and spec.image to the newer version again"
                .formatted(pods));
  }
}
