package io.coxswain.cli.report;

import com.google.common.base.Strings;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.site.Coordination;
import io.coxswain.api.site.Placement;
import io.coxswain.api.site.SiteMeasurement;
import io.coxswain.api.site.Turn;
import io.coxswain.cli.cluster.EndpointCluster;
import io.coxswain.client.SiteLayout;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.SiteRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The sites of a cluster. Null means unknown or none.
///
/// @param tolerance which sites the quorum depends on
/// @param leaderTarget the site to which the leader intends to move
/// @param turn the site that may stop a voter
public record SitesReport(
    List<Site> sites,
    @Nullable String tolerance,
    @Nullable String leaderTarget,
    @Nullable String owner,
    @Nullable String turn,
    @Nullable String turnPurpose) {

  /// @param roundTripMillis to each site that this one reaches
  /// @param expectedWriteMillis the mean latency of the cluster's writes with the leader here
  public record Site(
      String name,
      @Nullable String role,
      List<String> members,
      Map<String, Double> roundTripMillis,
      @Nullable Double writesPerSecond,
      @Nullable Double expectedWriteMillis) {}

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
            .map(name -> site(name, layout, placement))
            .toList(),
        layout.describeFaultTolerance(),
        Strings.emptyToNull(placement.getTarget()),
        Strings.emptyToNull(shared.getOwner()),
        Strings.emptyToNull(turn.getSite()),
        Strings.emptyToNull(turn.getPurpose()));
  }

  private static Site site(String name, SiteLayout layout, Placement placement) {
    List<Member> members =
        layout.membership().getMembersList().stream()
            .filter(member -> layout.siteOf(member.getID()).getName().equals(name))
            .toList();
    Optional<SiteMeasurement> measured =
        placement.getSitesList().stream().filter(one -> one.getName().equals(name)).findFirst();
    Map<String, Double> roundTrips = new TreeMap<>();
    measured.stream()
        .flatMap(one -> one.getDistancesList().stream())
        .forEach(to -> roundTrips.put(to.getSite(), to.getRoundTripMillis()));
    return new Site(
        name,
        members.stream()
            .map(member -> layout.siteOf(member.getID()).getRole().name())
            .map(role -> role.toLowerCase(Locale.ROOT).replace('_', '-'))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", ")),
        members.stream().map(EndpointCluster::nameOf).sorted().toList(),
        roundTrips,
        measured.map(SiteMeasurement::getWritesPerSecond).orElse(null),
        measured
            .filter(SiteMeasurement::hasExpectedWriteMillis)
            .map(SiteMeasurement::getExpectedWriteMillis)
            .orElse(null));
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

  private static Site fromStatus(String name, SitesStatus status) {
    return new Site(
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
