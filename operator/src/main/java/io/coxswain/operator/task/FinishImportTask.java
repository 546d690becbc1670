package io.coxswain.operator.task;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.Switch;
import io.coxswain.crd.v1alpha1.ImportStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Requests one attempt to switch over from etcd. The importer completes the attempt even if the
/// operator stops or the task is deleted.
record FinishImportTask(String uid, StoreTaskSpec.FinishImport spec) implements TaskOperation {
  @Override
  public TaskVerdict begin(Situation situation) {
    ClusterView view = situation.view();
    if (!Imports.isImporting(view)) {
      return TaskVerdict.reject("the cluster is not importing from etcd");
    }
    if (!Imports.isHealthy(view)) {
      return TaskVerdict.waitBecause(Imports.describe(view));
    }
    int needed = Boolean.TRUE.equals(spec.allowFewerMembers()) ? 1 : view.spec().wantedReplicas();
    return situation.health().filter(health -> health.healthyCount() >= needed).isEmpty()
        ? TaskVerdict.waitBecause(
            "the switchover is waiting for %d healthy voters".formatted(needed))
        : new TaskVerdict.Begin(
            StoreTaskStatusBegunBuilder.builder().at(Operations.timestamp(view.now())).build(),
            "switching over from etcd");
  }

  @Override
  public TaskVerdict advance(Situation situation, Begun begun) {
    ClusterView view = situation.view();
    if (Imports.hasSwitchedOver(view)) {
      return new TaskVerdict.End(
          Phase.SUCCEEDED,
          Optional.ofNullable(view.status().imported()).map(ImportStatus::message).orElse(""));
    }
    Optional<Switch> attempt =
        Imports.importerReport(view)
            .map(ImportReport::getLastSwitch)
            .filter(
                last -> last.getRequest().equals(uid) || last.getStep() == Switch.Step.SUCCEEDED);
    if (attempt.filter(last -> last.getStep() == Switch.Step.FAILED).isPresent()) {
      return new TaskVerdict.End(Phase.FAILED, attempt.get().getMessage());
    }
    if (!Imports.isHealthy(view)) {
      return TaskVerdict.waitBecause(Imports.describe(view));
    }
    return view.helpers()
        .activePod(AuxiliaryPod.IMPORT)
        .flatMap(importer -> importer.pod().address())
        .filter(_ -> attempt.isEmpty())
        .<TaskVerdict>map(address ->
            new TaskVerdict.Next(
                new Decision.Act(
                    new Step.RequestSwitchover(address, uid),
                    Reason.IMPORTING,
                    "requesting the switchover from the importer")))
        .orElseGet(() -> TaskVerdict.waitBecause("the importer is switching over"));
  }
}
