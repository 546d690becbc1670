package io.coxswain.operator.status;

import io.coxswain.api.site.SiteMeasurement;
import io.coxswain.api.site.Turn;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Computes `status.sites`.
final class SitesStatuses {
  /// The CRD's limits. Members that no operator manages can exceed them, and the API server would reject the whole status.
  private static final int MEMBERS_MAX = 32;

  private static final int NAME_MAX = 64;
  private static final int URL_MAX = 512;

  private SitesStatuses() {}

  static @Nullable SitesStatus of(ClusterView view) {
    Optional<LeaderView> leader = view.site().flatMap(_ -> view.confirmedLeader());
    if (leader.isEmpty() || view.unexpectedClusterId().isPresent()) {
      return view.status().sites();
    }
    Map<String, Long> latencies = new TreeMap<>();
    leader.get().report().forSites().placement().getSitesList().stream()
        .filter(SiteMeasurement::hasExpectedWriteMillis)
        .forEach(site ->
            latencies.put(
                site.getName(), TwoDigits.round(Math.round(site.getExpectedWriteMillis()))));
    return new SitesStatus(
        SiteOwner.name(view).orElse(null),
        Sites.currentTurn(view).map(Turn::getSite).orElse(null),
        Sites.members(view).stream()
            .filter(member ->
                member.name().length() <= NAME_MAX && member.peerURL().length() <= URL_MAX)
            .limit(MEMBERS_MAX)
            .toList(),
        latencies.isEmpty() ? null : latencies);
  }
}
