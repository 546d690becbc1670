package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.assess.SiteConflicts;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.UnreachableLearner;
import io.coxswain.operator.assess.rollout.SiteSkew;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.site.RegisterSite;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// `SitesHealthy`: has this site joined the cluster, does it reach all other sites, and is there an
/// owner site whose shared settings match this site's spec?
final class SitesHealthyCheck implements ConditionCheck {
  @Override
  public String type() {
    return "SitesHealthy";
  }

  @Override
  public boolean appliesTo(ClusterView view) {
    return view.site().isPresent();
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    return SiteConflicts.describeGivenUpSite(view)
        .map(why -> Finding.ofFalse(Reason.SITE_GIVEN_UP, why))
        .or(() ->
            SiteConflicts.describeNameConflict(view)
                .or(() -> RegisterSite.pendingReason(view))
                .map(why -> Finding.ofFalse(Reason.JOINING_SITES, why)))
        .or(() -> checkUnreachableSites(view))
        .or(() ->
            UnreachableLearner.describe(view)
                .map(why -> Finding.ofFalse(Reason.JOINING_SITES, why)))
        .or(() ->
            SiteSkew.describe(view).map(why -> Finding.ofFalse(Reason.SITE_VERSION_SKEW, why)))
        .orElseGet(() -> checkOwner(view));
  }

  /// Reports sites in which no member responds. The site that holds the turn is exempt until
  /// `Degraded` reports a fault, because a one-member site is unreachable during each restart.
  private static Optional<Finding> checkUnreachableSites(ClusterView view) {
    Set<String> silent = new TreeSet<>();
    List<SitesStatus.Member> remote = Sites.remoteMembers(view);
    remote.forEach(member -> silent.add(Objects.requireNonNull(member.site())));
    remote.stream()
        .filter(member -> view.sites().responseAt(member.peerURL()).response().isPresent())
        .forEach(member -> silent.remove(member.site()));
    Sites.currentTurn(view)
        .filter(_ -> !PreviousCondition.of(view, "Degraded").hasAnyReason(Summary.MEMBER_FAULTS))
        .ifPresent(turn -> silent.remove(turn.getSite()));
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.ofFalse(
                Reason.SITE_UNREACHABLE,
                "no member in %s responds to this operator; see docs/sites.md#when-a-site-is-lost. Not responding: %s"
                    .formatted(
                        String.join(" or ", silent),
                        String.join(", ", Sites.unresponsiveMembers(view)))));
  }

  private static Finding checkOwner(ClusterView view) {
    Optional<String> owner = SiteOwner.name(view);
    if (owner.isEmpty()) {
      return Finding.ofFalse(
          Reason.JOINING_SITES, "the site registers when the cluster has a leader");
    }
    if (!Sites.hasMembers(view, owner.get())) {
      return Finding.ofFalse(
          Reason.NO_OWNER_SITE,
          "no site manages the users, settings and backups; create a StoreTask with takeOwnership"
              + " in one site");
    }
    List<String> ignored = SiteOwner.ignoredFields(view);
    if (!ignored.isEmpty()) {
      return Finding.ofFalse(
          Reason.SITE_SPEC_DIFFERS,
          "this site differs from %s in %s, and the owner's users, limits, timing, quota and backups apply; make the specs equal"
              .formatted(SiteOwner.describe(view), String.join(", ", ignored)));
    }
    return Finding.ofTrue(
        Reason.SITES_CONNECTED,
        "sites with members: %s; the owner is %s"
            .formatted(
                Sites.members(view).stream()
                    .map(SitesStatus.Member::site)
                    .filter(Objects::nonNull)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", ")),
                owner.get()));
  }
}
