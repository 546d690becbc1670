package io.coxswain.operator.task;

import io.coxswain.api.standby.PromotionRequest;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.standby.ReplicatorMessages;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// A task's request to the replicator.
///
/// @param name identifies the request, and its prefix selects the operation
/// @param operation its name in messages
record ReplicatorRequest(String name, String operation) {

  /// The replicator's report; empty until the replicator has reached the members.
  static Optional<ReplicatorReport> replicatorReport(ClusterView view) {
    return Standbys.replicatorReport(view).filter(ReplicatorReport::hasLocal);
  }

  static TaskVerdict awaitReplicator(ClusterView view) {
    return TaskVerdict.waitBecause(
        Standbys.replicatorReport(view)
            .map(_ -> "the replicator has not reached the members yet; see its logs")
            .orElseGet(() -> Standbys.unavailableMessage(view)));
  }

  /// The task's verdict for the state of this request; empty if the replicator does not know the
  /// request.
  Optional<TaskVerdict> currentVerdict(ClusterView view) {
    return replicatorReport(view)
        .map(ReplicatorReport::getLastRequest)
        .filter(request -> request.getName().equals(name))
        .map(request -> verdict(view, request));
  }

  private TaskVerdict verdict(ClusterView view, PromotionRequest request) {
    String message = ReplicatorMessages.translate(view, request.getMessage());
    return switch (request.getState()) {
      case SUCCEEDED -> new TaskVerdict.End(Phase.SUCCEEDED, message);
      case FAILED -> new TaskVerdict.End(Phase.FAILED, message);
      case RUNNING, UNRECOGNIZED ->
          TaskVerdict.waitBecause(
              message.isEmpty() ? "the %s is running".formatted(operation) : message);
    };
  }

  TaskVerdict planSend(ClusterView view) {
    return view.helpers()
        .activePod(AuxiliaryPod.REPLICATOR)
        .flatMap(replicator -> replicator.pod().address())
        .<TaskVerdict>map(address ->
            new TaskVerdict.Next(
                new Decision.Act(
                    new Step.RequestSwitchover(address, name),
                    Reason.TASK_IN_PROGRESS,
                    "requesting the %s from the replicator".formatted(operation))))
        .orElseGet(() -> awaitReplicator(view));
  }
}
