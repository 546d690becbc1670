package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.storeclient.SiteRecord;
import java.util.Optional;

/// Ends the turn of a site whose operator is down.
record EndTurnTask(String site) implements SiteTask {
  @Override
  public Optional<String> rejectionReason(Situation situation, SiteRecord record) {
    return SiteTask.checkIsOtherSite(situation.view(), record, site)
        .or(() ->
            Optional.of("site %s does not have the turn".formatted(site))
                .filter(_ -> record.withoutTurnOf(site).equals(record)));
  }

  @Override
  public TaskVerdict planNextStep(Situation situation, SiteRecord record) {
    SiteRecord ended = record.withoutTurnOf(site);
    return ended.equals(record)
        ? new TaskVerdict.End(Phase.SUCCEEDED, "the turn of site %s has ended".formatted(site))
        : SiteTask.planRecordUpdate(ended, "ending the turn of site " + site);
  }
}
