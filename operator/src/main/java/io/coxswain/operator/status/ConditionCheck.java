package io.coxswain.operator.status;

import io.coxswain.operator.view.ClusterView;

/// One question about the cluster.
interface ConditionCheck {
  /// The condition's type.
  String type();

  /// Whether the cluster has this condition at all.
  default boolean appliesTo(ClusterView view) {
    return true;
  }

  /// Its answer now.
  Finding check(StatusInput input);
}
