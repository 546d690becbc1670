package io.coxswain.operator.decision;

import io.coxswain.operator.event.Reason;
import java.time.Duration;

/// The planner's result. Every decision has a reason, even when there is nothing to do.
public sealed interface Decision {
  /// Execute one step, then reconcile again.
  record Act(Step step, Reason reason, String message) implements Decision {}

  /// A change is in progress. Reconcile again after `recheck`, or on the next event.
  record Wait(Reason reason, String message, Duration recheck) implements Decision {}

  /// No progress is possible until a user, or the owner of another cluster, removes the cause.
  record Blocked(Reason reason, String message) implements Decision {}

  /// The cluster matches its spec.
  record Converged(String message) implements Decision {}

  /// The reason for conditions and events.
  default Reason conditionReason() {
    return switch (this) {
      case Act(Step _, Reason reason, String _) -> reason;
      case Wait(Reason reason, String _, Duration _) -> reason;
      case Blocked(Reason reason, String _) -> reason;
      case Converged _ -> Reason.RECONCILED;
    };
  }

  /// The human-readable message.
  default String text() {
    return switch (this) {
      case Act(Step _, Reason _, String message) -> message;
      case Wait(Reason _, String message, Duration _) -> message;
      case Blocked(Reason _, String message) -> message;
      case Converged(String message) -> message;
    };
  }
}
