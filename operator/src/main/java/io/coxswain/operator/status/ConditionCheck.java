package io.coxswain.operator.status;

import io.coxswain.operator.view.ClusterView;

/// Computes one status condition.
interface ConditionCheck {
  String type();

  /// Whether the cluster has this condition at all.
  default boolean appliesTo(ClusterView view) {
    return true;
  }

  /// Computes the condition's status, reason and message.
  Finding check(StatusInput input);
}
