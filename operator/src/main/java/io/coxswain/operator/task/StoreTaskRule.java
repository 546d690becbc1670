package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.assess.rollout.OutdatedMembers;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.decision.TaskStatusUpdate;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.TaskView;
import java.util.List;
import java.util.Optional;

/// Executes StoreTasks one at a time, starting with the oldest that can run. A task ends at its
/// deadline. Its start is recorded in its status before it changes the cluster.
public final class StoreTaskRule implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return currentTask(situation)
        .flatMap(task ->
            switch (evaluateTask(situation, task)) {
              case TaskVerdict.Begin(Begun begun, String message) ->
                  Optional.of(
                      new Decision.Act(
                          new Step.BeginTask(
                              new TaskStatusUpdate(task, Phase.RUNNING, begun, message)),
                          Reason.TASK_IN_PROGRESS,
                          "StoreTask %s: %s".formatted(task.name(), message)));
              case TaskVerdict.Next(Decision decision) -> Optional.of(decision);
              case TaskVerdict.End _ -> Optional.empty();
            });
  }

  /// The desired status of each unfinished task after a reconcile.
  ///
  /// @param decision the decision to show in the current task's status. It is either the task's own
  ///     or one that takes precedence over it. The other tasks show why they wait, or that they are
  ///     queued.
  public static List<TaskStatusUpdate> statuses(Situation situation, Decision decision) {
    Optional<TaskView> current = currentTask(situation);
    return situation.view().tasks().orElse(List.of()).stream()
        .filter(task -> !isTaskStart(decision, task))
        .map(task ->
            status(
                situation,
                task,
                current.equals(Optional.of(task)),
                current
                    .filter(first -> !first.equals(task))
                    .map(first -> "waiting for StoreTask %s to finish".formatted(first.name()))
                    .orElseGet(decision::text)))
        .toList();
  }

  private static TaskStatusUpdate status(
      Situation situation, TaskView task, boolean isCurrent, String waitsFor) {
    Begun begun = task.status().begun();
    Phase phase = begun == null ? Phase.WAITING : Phase.RUNNING;
    return switch (evaluateTask(situation, task)) {
      case TaskVerdict.End(Phase last, String message) ->
          new TaskStatusUpdate(task, last, begun, message);
      case TaskVerdict.Next(Decision.Wait wait) when !isCurrent ->
          new TaskStatusUpdate(task, phase, begun, wait.message());
      case TaskVerdict.Next _, TaskVerdict.Begin _ ->
          new TaskStatusUpdate(task, phase, begun, waitsFor);
    };
  }

  private static boolean isTaskStart(Decision decision, TaskView task) {
    return decision
            instanceof Decision.Act(Step.BeginTask(TaskStatusUpdate answer), Reason _, String _)
        && answer.task().equals(task);
  }

  private static Optional<TaskView> currentTask(Situation situation) {
    List<TaskView> tasks = situation.view().tasks().orElse(List.of());
    return tasks.stream()
        .filter(task -> hasPriority(situation, task))
        .findFirst()
        .or(() -> tasks.stream().filter(StoreTaskRule::holdsBackOthers).findFirst())
        .or(() ->
            tasks.stream()
                .filter(task -> evaluateTask(situation, task) instanceof TaskVerdict.Begin)
                .findFirst())
        .or(() ->
            tasks.stream()
                .filter(task ->
                    evaluateTask(situation, task) instanceof TaskVerdict.Next(Decision.Act _))
                .findFirst())
        .or(() ->
            tasks.stream()
                .filter(task -> evaluateTask(situation, task) instanceof TaskVerdict.Next)
                .findFirst());
  }

  /// A `revoke` task runs beside the others, because it stops no member and mostly waits.
  private static boolean holdsBackOthers(TaskView task) {
    return task.status().begun() != null && task.spec().revoke() == null;
  }

  /// Whether this is an `endTurn`, `giveUpSite` or `revoke` task that can proceed. These go first,
  /// because the running task may be waiting for a lost site's turn or voters, and a leak is urgent.
  private static boolean hasPriority(Situation situation, TaskView task) {
    StoreTaskSpec spec = task.spec();
    if (spec.endTurn() == null && spec.giveUpSite() == null && spec.revoke() == null) {
      return false;
    }
    TaskVerdict verdict = evaluateTask(situation, task);
    return verdict instanceof TaskVerdict.Begin
        || verdict instanceof TaskVerdict.Next(Decision.Act _);
  }

  private static boolean isPastDeadline(ClusterView view, TaskView task) {
    return !view.now().isBefore(task.deadline());
  }

  private static TaskVerdict evaluateTask(Situation situation, TaskView task) {
    Begun begun = task.status().begun();
    Phase unfinished = begun == null ? Phase.REJECTED : Phase.FAILED;
    if (!task.problems().isEmpty()) {
      return new TaskVerdict.End(unfinished, String.join("; ", task.problems()));
    }
    TaskOperation act = TaskOperation.of(task);
    ClusterView view = situation.view();
    TaskVerdict verdict =
        begun == null
            ? SucceededTasks.checkNotRepeated(view, task)
                .or(() -> checkClusterId(view, task))
                .or(() -> checkRelease(view, task))
                .map(TaskVerdict::reject)
                .orElseGet(() -> act.begin(situation))
            : act.advance(situation, begun);
    // Record the success on the PVCs before the task's status reports it, because a finished task
    // is not read again.
    if (begun != null
        && verdict instanceof TaskVerdict.End(Phase last, String _)
        && last == Phase.SUCCEEDED) {
      return SucceededTasks.planRecordSuccess(view, task, begun)
          .filter(record ->
              !isPastDeadline(view, task) || Refusals.lastReason(view, record.step()).isEmpty())
          .<TaskVerdict>map(TaskVerdict.Next::new)
          .orElse(verdict);
    }
    return isPastDeadline(view, task) && !(verdict instanceof TaskVerdict.End)
        ? new TaskVerdict.End(unfinished, deadlineMessage(task))
        : verdict;
  }

  /// Why the task is not meant for this cluster; empty if it is. Only a task that has not started is
  /// checked, because a restore and a quorum recovery change the cluster ID.
  private static Optional<String> checkClusterId(ClusterView view, TaskView task) {
    String actual = view.status().idForTasks(view.uid());
    String wanted = task.spec().clusterId();
    if (wanted == null) {
      return Optional.of(
              "spec.clusterId is missing, so the task could also discard the data of a later cluster with this name. Nothing was changed. Create it again with clusterId: \"%s\""
                  .formatted(actual))
          .filter(_ -> task.spec().needsClusterId());
    }
    return Optional.of(
            "spec.clusterId is %s, but this cluster's ID is %s. Nothing was changed. Check the context and the namespace; a restore or quorum recovery also changes the ID"
                .formatted(wanted, actual))
        .filter(_ -> !wanted.equals(actual));
  }

  /// Rejects the tasks that a program of the members' image carries out, if that image is outdated.
  /// It may lack the options and the safety checks that the operator relies on.
  private static Optional<String> checkRelease(ClusterView view, TaskView task) {
    StoreTaskSpec spec = task.spec();
    return OutdatedMembers.describe(view)
        .filter(_ -> spec.restore() != null || spec.promote() != null || spec.fence() != null)
        .map("nothing was changed; create the task again after the upgrade, because %s"::formatted);
  }

  private static String deadlineMessage(TaskView task) {
    return "the task %s within %d s; its last status was: %s"
        .formatted(
            task.status().begun() == null ? "did not start" : "started but did not finish",
            task.spec().wantedDeadline().toSeconds(),
            Optional.ofNullable(task.status().message()).orElse("waiting for the operator"));
  }
}
