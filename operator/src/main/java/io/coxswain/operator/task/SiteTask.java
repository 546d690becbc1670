package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;
import java.util.function.Function;

/// A StoreTask that changes the sites' record. It needs a quorum, so it can succeed on only one side of a partition.
sealed interface SiteTask extends TaskOperation
    permits GiveUpSiteTask, TakeOwnershipTask, EndTurnTask {
  /// Why the task is rejected; empty if it may start.
  Optional<String> rejectionReason(Situation situation, SiteRecord record);

  /// The next step, or the result.
  TaskVerdict planNextStep(Situation situation, SiteRecord record);

  @Override
  default TaskVerdict begin(Situation situation) {
    ClusterView view = situation.view();
    if (view.site().isEmpty()) {
      return TaskVerdict.reject("this task needs a StoreCluster with spec.site");
    }
    return evaluateWithRecord(
        view,
        record ->
            rejectionReason(situation, record)
                .map(TaskVerdict::reject)
                .orElseGet(() ->
                    new TaskVerdict.Begin(
                        StoreTaskStatusBegunBuilder.builder()
                            .at(Operations.timestamp(view.now()))
                            .build(),
                        "updating the sites")));
  }

  @Override
  default TaskVerdict advance(Situation situation, Begun begun) {
    return evaluateWithRecord(situation.view(), record -> planNextStep(situation, record));
  }

  private static TaskVerdict evaluateWithRecord(
      ClusterView view, Function<SiteRecord, TaskVerdict> verdict) {
    Optional<SiteRecord> record = Sites.confirmedRecord(view);
    if (record.isEmpty()) {
      return TaskVerdict.waitBecause(
          "waiting for a quorum; if it is permanently lost, see docs/sites.md#when-a-site-is-lost");
    }
    return Sites.isRegistered(view) && !view.membersByPod().isEmpty()
        ? verdict.apply(record.get())
        : TaskVerdict.waitBecause("waiting for this site to join the cluster");
  }

  static TaskVerdict planRecordUpdate(SiteRecord changed, String message) {
    return new TaskVerdict.Next(
        new Decision.Act(new Step.UpdateSites("task", changed), Reason.TASK_IN_PROGRESS, message));
  }

  /// A reason to reject the task unless `site` names another existing site.
  static Optional<String> checkIsOtherSite(ClusterView view, SiteRecord record, String site) {
    if (site.equals(Sites.localSiteName(view))) {
      return Optional.of(site + " is this site; create the task in another one");
    }
    return record.site(site).isPresent() || Sites.hasMembers(view, site)
        ? Optional.empty()
        : Optional.of("the cluster has no site %s; status.sites lists its sites".formatted(site));
  }
}
