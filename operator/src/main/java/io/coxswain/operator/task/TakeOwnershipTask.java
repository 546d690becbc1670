package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Makes this site the owner. Its spec then replaces the previous owner's users and settings, so
/// the task must explicitly accept any differences.
record TakeOwnershipTask(StoreTaskSpec.TakeOwnership spec) implements SiteTask {
  @Override
  public Optional<String> rejectionReason(Situation situation, SiteRecord record) {
    ClusterView view = situation.view();
    SiteSpec site = view.site().orElseThrow();
    if (site.leaves() || site.wantedRole() == SiteSpec.Role.TIE_BREAKER) {
      return Optional.of(
          "a tie-breaker or a leaving site cannot be the owner; create the task in another site");
    }
    if (SiteOwner.isThisSite(view) || Boolean.TRUE.equals(spec.acceptDifferences())) {
      return Optional.empty();
    }
    if (!record.content().hasSettings()) {
      return Optional.of(
          "the last owner's settings are unknown; check that spec.auth here has all users, and set"
              + " takeOwnership.acceptDifferences");
    }
    return Optional.of(SiteOwner.differingFields(view))
        .filter(fields -> !fields.isEmpty())
        .map(fields ->
            "this site differs from %s in %s; copy those fields here, or set takeOwnership.acceptDifferences"
                .formatted(SiteOwner.describe(view), String.join(", ", fields)));
  }

  @Override
  public TaskVerdict planNextStep(Situation situation, SiteRecord record) {
    String site = Sites.localSiteName(situation.view());
    return record.content().getOwner().equals(site)
        ? new TaskVerdict.End(Phase.SUCCEEDED, "site %s is the owner".formatted(site))
        : SiteTask.planRecordUpdate(
            record.withOwner(site), "making site %s the owner".formatted(site));
  }
}
