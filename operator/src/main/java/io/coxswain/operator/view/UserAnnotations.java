package io.coxswain.operator.view;

import java.util.Optional;

/// The requests that a user makes by annotating the StoreCluster.
///
/// @param acceptedClusterId a new cluster ID that the operator should accept
/// @param restart an arbitrary value; changing it triggers a rolling restart
/// @param startsAnyway whether [ClusterNames#START_ANYWAY_ANNOTATION] has the StoreCluster's UID
public record UserAnnotations(
    Optional<String> acceptedClusterId, Optional<String> restart, boolean startsAnyway) {
  /// No annotation is set.
  public static final UserAnnotations NONE =
      new UserAnnotations(Optional.empty(), Optional.empty(), false);
}
