package io.coxswain.operator.assess;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The operator's settings that apply to all clusters.
///
/// @param storeImage the default repository of the store image
/// @param storeVersion the default store version
/// @param storePullSecrets the default image pull Secrets, looked up in each cluster's namespace
/// @param joinDeadline how long a new member may take to catch up
/// @param replacementPause the minimum time between automatic member replacements
/// @param operatorNamespace the operator's namespace; empty if it runs outside Kubernetes
public record PlanSettings(
    String storeImage,
    String storeVersion,
    List<String> storePullSecrets,
    Duration joinDeadline,
    Duration replacementPause,
    Optional<String> operatorNamespace) {
  /// The default time that a new member may take to catch up.
  public static final Duration JOIN_DEADLINE = Duration.ofMinutes(10);

  /// The default time between automatic replacements. Volumes that fail in quick succession have a
  /// common cause, which new volumes do not fix.
  public static final Duration REPLACEMENT_PAUSE = Duration.ofMinutes(10);
}
