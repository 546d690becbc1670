package io.coxswain.cli.report;

import com.google.common.base.Strings;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.site.Coordination;
import io.coxswain.api.site.Placement;
import io.coxswain.api.site.Turn;
import io.coxswain.client.report.SiteLayout;
import io.coxswain.client.report.SiteSummary;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.SiteRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The sites of a cluster. A null component is unknown or does not apply.
///
/// @param tolerance says which sites the quorum depends on
/// @param leaderTarget the site to which the leader intends to transfer leadership
/// @param turn the site that currently may stop a voter
public record SitesReport(
    List<SiteSummary> sites,
    @Nullable String tolerance,
    @Nullable String leaderTarget,
    @Nullable String owner,
    @Nullable String turn,
    @Nullable String turnPurpose) {

  /// Builds the report from a member's response, or from the operator's status if none responds.
  /// Empty if the cluster has no sites.
  static Optional<SitesReport> of(Facts facts) {
    return facts
        .freshestResponse()
        .filter(member -> member.getMembership().getSitesCount() > 0)
        .map(SitesReport::fromMember)
        .or(() -> Optional.ofNullable(facts.status().sites()).map(SitesReport::fromStatus));
  }

  private static SitesReport fromMember(DescribeResponse member) {
    SiteLayout layout = new SiteLayout(member.getMembership());
    Placement placement = member.getAssessment().getPlacement();
    Coordination shared =
        SiteRecord.of(member.getCoordination(), new MemberId(member.getIdentity().getClusterId()))
            .content();
    Turn turn =
        shared.getTurn().getState() == Turn.State.ENDED
            ? Turn.getDefaultInstance()
            : shared.getTurn();
    return new SitesReport(
        member.getMembership().getSitesList().stream()
            .map(one -> one.getSite().getName())
            .distinct()
            .sorted()
            .map(name -> SiteSummary.of(name, layout, placement))
            .toList(),
        layout.describeFaultTolerance(),
        Strings.emptyToNull(placement.getTarget()),
        Strings.emptyToNull(shared.getOwner()),
        Strings.emptyToNull(turn.getSite()),
        Strings.emptyToNull(turn.getPurpose()));
  }

  private static SitesReport fromStatus(SitesStatus status) {
    return new SitesReport(
        status.knownMembers().stream()
            .flatMap(member -> Stream.ofNullable(member.site()))
            .distinct()
            .sorted()
            .map(name -> fromStatus(name, status))
            .toList(),
        null,
        null,
        status.owner(),
        status.turn(),
        null);
  }

  private static SiteSummary fromStatus(String name, SitesStatus status) {
    return new SiteSummary(
        name,
        null,
        status.knownMembers().stream()
            .filter(member -> name.equals(member.site()))
            .map(SitesStatus.Member::name)
            .toList(),
        Map.of(),
        null,
        Optional.ofNullable(status.expectedWriteMillis())
            .map(bySite -> bySite.get(name))
            .map(Long::doubleValue)
            .orElse(null));
  }
}
