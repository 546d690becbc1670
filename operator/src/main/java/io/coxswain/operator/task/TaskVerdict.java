package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import java.time.Duration;

/// The result of evaluating a StoreTask.
sealed interface TaskVerdict {
  /// The task may start. Its status must record the start before any side effect.
  record Begin(Begun begun, String message) implements TaskVerdict {}

  /// The task's next step, or the reason why it waits.
  record Next(Decision decision) implements TaskVerdict {}

  /// The task has reached a terminal phase.
  record End(Phase phase, String message) implements TaskVerdict {}

  static TaskVerdict waitBecause(String why) {
    return new Next(new Decision.Wait(Reason.TASK_IN_PROGRESS, why, Duration.ofSeconds(2)));
  }

  static TaskVerdict reject(String why) {
    return new End(Phase.REJECTED, why);
  }
}
