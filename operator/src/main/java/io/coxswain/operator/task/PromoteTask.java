package io.coxswain.operator.task;

import io.coxswain.api.standby.PromotionRequest;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.standby.SpecDifferences;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.util.Objects;
import java.util.Optional;

/// Requests a promotion from the replicator. A replicator that has restarted gets the request again, unless the cluster has been promoted
/// since the task started: the other site may have taken over again in the meantime.
record PromoteTask(String uid, StoreTaskSpec.Promote spec) implements TaskAct {
  @Override
  public TaskVerdict begin(Situation situation) {
    ClusterView view = situation.view();
    if (view.spec().standby() == null) {
      return TaskVerdict.reject("the cluster has no spec.standby; see docs/standby.md");
    }
    if (view.confirmedLeader().isEmpty()) {
      return TaskVerdict.hold("the promotion is waiting for this cluster to have a leader");
    }
    if (!Standbys.rejectsWrites(view)) {
      return TaskVerdict.reject(
          "this cluster is already the primary; a promotion is requested in the standby's site");
    }
    return checkDifferences(view).orElseGet(() -> start(view));
  }

  private Optional<TaskVerdict> checkDifferences(ClusterView view) {
    // Both clusters reject writes until an interrupted switchover is finished.
    boolean resumes =
        report(view).filter(report -> report.getLocal().getState().getSuccessor() != 0).isPresent();
    if (spec.forces() || Boolean.TRUE.equals(spec.acceptDifferences()) || resumes) {
      return Optional.empty();
    }
    if (!SpecDifferences.areKnown(view)) {
      return Optional.of(TaskVerdict.hold("waiting for the leader to list its users and limits"));
    }
    return SpecDifferences.describe(view)
        .map(differences ->
            TaskVerdict.reject(
                differences
                    + ", or promote with --accept-differences (promote.acceptDifferences). Nothing"
                    + " was changed."));
  }

  private TaskVerdict start(ClusterView view) {
    return report(view)
        .<TaskVerdict>map(report ->
            new TaskVerdict.Begin(
                StoreTaskStatusBegunBuilder.builder()
                    .at(Operations.timestamp(view.now()))
                    .promotionIndex(promotionIndex(report))
                    .build(),
                spec.forces()
                    ? "promoting this cluster by force"
                    : "switching over to this cluster"))
        .orElseGet(() -> awaitReplicator(view));
  }

  @Override
  public TaskVerdict advance(Situation situation, Begun begun) {
    ClusterView view = situation.view();
    ReplicatorReport report = report(view).orElse(null);
    if (report == null) {
      return awaitReplicator(view);
    }
    if (report.getLastRequest().getName().equals(requestName())) {
      return progress(report.getLastRequest());
    }
    if (!Objects.equals(begun.promotionIndex(), promotionIndex(report))) {
      // A fence clears the record of the last promotion.
      return promotionIndex(report) == 0
          ? new TaskVerdict.End(Phase.FAILED, "the other cluster has fenced this one")
          : new TaskVerdict.End(
              Phase.SUCCEEDED,
              "the cluster was promoted; status.standby.role gives its current role");
    }
    return view.helpers()
        .activePod(AuxiliaryPod.REPLICATOR)
        .flatMap(replicator -> replicator.pod().address())
        .<TaskVerdict>map(address ->
            new TaskVerdict.Next(
                new Decision.Act(
                    new Step.OrderSwitch(address, requestName()),
                    Reason.TASK_IN_PROGRESS,
                    "requesting the promotion from the replicator")))
        .orElseGet(() -> awaitReplicator(view));
  }

  /// The request's name, whose prefix tells the replicator the kind of promotion.
  private String requestName() {
    return (spec.forces() ? "force-" : "switch-") + uid;
  }

  private static TaskVerdict progress(PromotionRequest request) {
    String message = Standbys.replaceFlagsWithSpecFields(request.getMessage());
    return switch (request.getState()) {
      case SUCCEEDED -> new TaskVerdict.End(Phase.SUCCEEDED, message);
      case FAILED -> new TaskVerdict.End(Phase.FAILED, message);
      case RUNNING, UNRECOGNIZED ->
          TaskVerdict.hold(message.isEmpty() ? "the promotion is running" : message);
    };
  }

  /// Empty until the replicator has reached the members.
  private static Optional<ReplicatorReport> report(ClusterView view) {
    return Standbys.report(view).filter(ReplicatorReport::hasLocal);
  }

  private static long promotionIndex(ReplicatorReport report) {
    return report.getLocal().getState().getPromotion().getStart().getIndex();
  }

  private static TaskVerdict awaitReplicator(ClusterView view) {
    return TaskVerdict.hold(
        Standbys.report(view)
            .map(_ -> "the replicator has not reached the members yet; see its logs")
            .orElseGet(() -> Standbys.unavailableMessage(view)));
  }
}
