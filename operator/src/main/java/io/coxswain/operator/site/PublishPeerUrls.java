package io.coxswain.operator.site;

import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.StabilityGate;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SiteUrls;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Changes the members' peer URLs to `spec.site.peerURL`, one at a time. A wrong URL would cut a member off, so the member must first
/// respond at the new one.
public final class PublishPeerUrls implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    if (view.site().isEmpty() || view.membership().filter(list -> !list.changing()).isEmpty()) {
      return Optional.empty();
    }
    // Unhealthy members go first, because the new URL may fix them.
    return membersWithOutdatedUrl(view)
        .filter(member -> isUrlVerified(view, member))
        .min(Comparator.comparing(member -> situation.isHealthy(member.getValue())))
        .map(member -> planUrlChange(situation, member.getKey(), member.getValue()))
        .or(() -> describePendingChange(view).map(RegisterSite::waitDecision));
  }

  /// Describes the first member whose peer URL does not match `spec.site.peerURL`; empty if all
  /// match.
  static Optional<String> describePendingChange(ClusterView view) {
    return membersWithOutdatedUrl(view)
        .findFirst()
        .map(member -> {
          String url = SiteUrls.desiredUrl(view, member.getKey());
          MemberCallResult<MemberReport> answer = view.sites().responseAt(url);
          return isUrlVerified(view, member)
              ? changeMessage(member.getKey(), url)
              : "%s keeps its peer URL until it responds at %s (%s); route that URL to port 2380 of its pod, or correct spec.site.peerURL"
                  .formatted(
                      member.getKey(),
                      url,
                      answer
                          .response()
                          .map(other -> other.name() + " responds there")
                          .orElseGet(answer::failureReason));
        });
  }

  private static Stream<Map.Entry<String, MemberReport.Listed>> membersWithOutdatedUrl(
      ClusterView view) {
    return view.membersByPod().entrySet().stream()
        .filter(member ->
            !member.getValue().peerUrls().contains(SiteUrls.desiredUrl(view, member.getKey())));
  }

  /// Whether the member responds at its new URL. An unstarted learner is exempt: it cannot respond,
  /// and the change cannot harm it.
  private static boolean isUrlVerified(
      ClusterView view, Map.Entry<String, MemberReport.Listed> member) {
    MemberReport.Listed listed = member.getValue();
    return (listed.learner() && !listed.hasStarted() && Sites.isRegistered(view))
        || view.sites()
            .responseAt(SiteUrls.desiredUrl(view, member.getKey()))
            .response()
            .filter(report -> report.memberId().equals(listed.memberId()))
            .isPresent();
  }

  private static Decision planUrlChange(
      Situation situation, String pod, MemberReport.Listed member) {
    ClusterView view = situation.view();
    String url = SiteUrls.desiredUrl(view, pod);
    return reasonToWait(situation, member)
        .map(RegisterSite::waitDecision)
        .orElseGet(() ->
            new Decision.Act(
                new Step.ChangePeerUrl(
                    pod, member.memberId(), url, view.membership().orElseThrow().index()),
                Reason.JOINING_SITES,
                changeMessage(pod, url)));
  }

  /// Why the next peer URL change must wait; empty if it need not. This operator cannot test
  /// whether a URL is reachable from the other sites. It therefore waits until their members have
  /// connected to the URL that it changed last.
  private static Optional<String> reasonToWait(Situation situation, MemberReport.Listed member) {
    return Sites.remoteMembers(situation.view()).isEmpty() || !situation.isHealthy(member)
        ? Optional.empty()
        : StabilityGate.checkForRepair(situation, "the next peer URL changes")
            .or(() ->
                StabilityGate.checkLinksWithout(situation, member.name(), "gets its new peer URL"));
  }

  private static String changeMessage(String pod, String url) {
    return "changing the peer URL of %s to %s".formatted(pod, url);
  }
}
