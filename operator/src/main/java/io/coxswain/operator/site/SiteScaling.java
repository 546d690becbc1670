package io.coxswain.operator.site;

import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.rollout.SiteSkew;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.Optional;

/// The checks that a site makes before it adds or removes one of its members.
public final class SiteScaling {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  private SiteScaling() {}

  /// The decision that must precede the addition of a learner; empty if it may be added now.
  public static Optional<Decision> checkBeforeAdding(Situation situation, String pod) {
    ClusterView view = situation.view();
    if (view.site().isEmpty() || view.nonLocalMembers().isEmpty()) {
      return Optional.empty();
    }
    return view.nonLocalMembers().stream()
        .filter(MemberReport.Listed::learner)
        .findFirst()
        .filter(_ -> Sites.isRegistered(view))
        .map(learner -> awaitOrRemoveLearner(situation, learner, pod))
        .or(() -> RegisterSite.pendingReason(view).map(RegisterSite::waitDecision))
        .or(() ->
            SiteSkew.joinRefusal(view)
                .map(why -> new Decision.Blocked(Reason.VERSION_REFUSED, why)));
  }

  /// Waits for another site's learner, because a cluster allows only one. That site's operator
  /// should remove an inactive learner after the join deadline. After twice that time, this
  /// operator assumes that the other is down and removes the learner itself.
  private static Decision awaitOrRemoveLearner(
      Situation situation, MemberReport.Listed learner, String pod) {
    ClusterView view = situation.view();
    long since =
        view.memory()
            .silentSinceMillis()
            .getOrDefault(learner.memberId().toString(), view.upMillis());
    return view.upMillis() - since > 2 * situation.settings().joinDeadline().toMillis()
        ? new Decision.Act(
            new Step.RemoveMember(
                learner.nameOrId(), learner.memberId(), view.membership().orElseThrow().index()),
            Reason.DEADLINE_EXCEEDED,
            "removing the abandoned learner (%s), which keeps %s from joining"
                .formatted(Health.describeNonLocal(learner), pod))
        : new Decision.Wait(
            Reason.SCALING_OUT,
            "%s is added when the learner of another site (%s) has joined"
                .formatted(pod, Health.describeNonLocal(learner)),
            RECHECK);
  }

  /// Why `spec.site.leave` cannot be carried out; empty if it can, or is not set.
  public static Optional<Decision> checkBeforeRemoving(ClusterView view) {
    if (!view.isSiteLeaving()) {
      return Optional.empty();
    }
    if (view.nonLocalMembers().stream().noneMatch(MemberReport.Listed::canLead)) {
      return cannotLeaveDecision(
          "no other site has a voter that serves clients; add a site first, or unset"
              + " spec.site.leave");
    }
    return SiteOwner.isThisSite(view)
        ? cannotLeaveDecision(
            "it is the owner; create a StoreTask with takeOwnership in a site that stays")
        : Optional.empty();
  }

  private static Optional<Decision> cannotLeaveDecision(String why) {
    return Optional.of(
        new Decision.Blocked(Reason.SITE_CANNOT_LEAVE, "this site cannot leave because " + why));
  }
}
