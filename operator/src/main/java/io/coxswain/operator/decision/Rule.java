package io.coxswain.operator.decision;

import java.util.Optional;

/// A planning rule for one concern. [io.coxswain.operator.plan.Planner] evaluates the rules in
/// order, and the first that returns a step wins.
public interface Rule {
  /// Returns this rule's decision, or empty if the rule does not apply.
  Optional<Decision> evaluate(Situation situation);

  /// Whether a wait or block from this rule skips all later rules. By default they still run,
  /// because one of them may remove the cause.
  default boolean stopsLaterRules() {
    return false;
  }
}
