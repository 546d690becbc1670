package io.coxswain.operator.site;

import io.coxswain.operator.assess.SiteConflicts;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Blocks all changes if the other sites have given up this site, or if its name conflicts with
/// another StoreCluster's.
public final class StopAtSiteConflict implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    return SiteConflicts.describeGivenUpSite(view)
        .<Decision>map(why -> new Decision.Blocked(Reason.SITE_GIVEN_UP, why))
        .or(() ->
            SiteConflicts.describeNameConflict(view)
                .map(why -> new Decision.Blocked(Reason.NAME_TAKEN, why)));
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
