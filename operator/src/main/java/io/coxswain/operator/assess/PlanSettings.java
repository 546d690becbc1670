package io.coxswain.operator.assess;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What the operator's administrator settles for all clusters.
///
/// @param storeImage repository of the store's image
/// @param storeVersion version of the store for clusters that name none
/// @param storePullSecrets credentials for it, for clusters that name none: Secrets in their namespaces
/// @param joinDeadline how long a new member may take to catch up
/// @param replacementPause how long after the last one another member may be replaced by itself
/// @param operatorNamespace where the operator's own pod is; empty: outside of Kubernetes
public record PlanSettings(
    String storeImage,
    String storeVersion,
    List<String> storePullSecrets,
    Duration joinDeadline,
    Duration replacementPause,
    Optional<String> operatorNamespace) {
  /// How long a new member may take to catch up, unless settled otherwise.
  public static final Duration JOIN_DEADLINE = Duration.ofMinutes(10);

  /// Disks don't fail by the dozen: whatever ruins one volume after the other is not cured by new ones.
  public static final Duration REPLACEMENT_PAUSE = Duration.ofMinutes(10);
}
