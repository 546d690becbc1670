package io.coxswain.operator.status;

import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// The inputs for computing a status.
///
/// @param view the observed state
/// @param decision the planner's decision
/// @param outcome the result of its step
/// @param bootstrapped whether all initial members have joined, as of this view
public record StatusInput(
    ClusterView view, Decision decision, Outcome outcome, boolean bootstrapped) {
  /// Health as the confirmed leader sees it.
  Optional<Health> health() {
    return Health.of(view);
  }
}
