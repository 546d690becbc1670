package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBuilder;
import io.coxswain.operator.decision.TaskStatusUpdate;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.view.TaskView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Computes a StoreTask's status. `Finished` is true in any terminal phase, and `Succeeded` only
/// after success.
public final class TaskStatuses {
  private TaskStatuses() {}

  public static StoreTaskStatus of(TaskStatusUpdate update, Instant now) {
    TaskView task = update.task();
    Phase phase = update.phase();
    String message = Conditions.truncate(update.message());
    String succeeded = phase == Phase.SUCCEEDED ? "True" : phase.isLast() ? "False" : "Unknown";
    Finding finished = new Finding(phase.isLast() ? "True" : "False", reason(phase), message);
    return StoreTaskStatusBuilder.builder()
        .observedGeneration(task.generation())
        .act(task.spec().act())
        .phase(phase)
        .message(message)
        .begun(update.begun())
        .endedAt(phase.isLast() ? Operations.timestamp(now) : null)
        .conditions(
            List.of(
                condition(task, "Finished", finished, now),
                condition(
                    task, "Succeeded", new Finding(succeeded, finished.reason(), message), now)))
        .build();
  }

  private static Condition condition(TaskView task, String type, Finding finding, Instant now) {
    return Conditions.condition(
        Optional.ofNullable(task.status().conditions()).orElse(List.of()),
        type,
        finding,
        task.generation(),
        now);
  }

  private static Reason reason(Phase phase) {
    return switch (phase) {
      case WAITING -> Reason.WAITING;
      case RUNNING -> Reason.RUNNING;
      case SUCCEEDED -> Reason.SUCCEEDED;
      case REJECTED -> Reason.REJECTED;
      case FAILED -> Reason.FAILED;
    };
  }
}
