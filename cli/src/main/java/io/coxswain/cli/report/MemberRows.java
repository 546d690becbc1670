package io.coxswain.cli.report;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.MembershipStatus;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.client.report.SiteLayout;
import io.coxswain.crd.v1alpha1.MemberStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Builds one row per member by joining the member list, the pods and the members' responses by
/// name.
final class MemberRows {
  static final String LEADER = "leader";

  private final Facts facts;
  private final List<Member> listed;
  private final SiteLayout layout;

  private MemberRows(Facts facts) {
    this.facts = facts;
    this.layout =
        new SiteLayout(
            facts
                .freshestResponse()
                .map(DescribeResponse::getMembership)
                .orElse(MembershipStatus.getDefaultInstance()));
    this.listed = layout.membership().getMembersList();
  }

  static List<ClusterReport.Member> of(Facts facts) {
    MemberRows rows = new MemberRows(facts);
    return Stream.of(
            facts.replies().stream().map(Reply::member),
            facts.memberStatuses().stream()
                .map(MemberStatus::name)
                .filter(name -> !facts.isManagedElsewhere(name)),
            rows.listed.stream().map(rows::nameOf))
        .flatMap(names -> names)
        .distinct()
        .map(rows::buildRow)
        .sorted(
            Comparator.comparing((ClusterReport.Member member) -> !member.role().equals(LEADER))
                .thenComparing(ClusterReport.Member::name))
        .toList();
  }

  /// Prefers the pod name from the operator's status, because a member that has not started has no
  /// name in the member list.
  private String nameOf(Member member) {
    return facts.memberStatuses().stream()
        .filter(status -> Long.toHexString(member.getID()).equals(status.memberId()))
        .map(MemberStatus::name)
        .findFirst()
        .orElseGet(() -> SiteLayout.nameOf(member));
  }

  private ClusterReport.Member buildRow(String name) {
    Optional<Member> member = listed.stream().filter(one -> nameOf(one).equals(name)).findFirst();
    Optional<MemberStatus> status =
        facts.memberStatuses().stream().filter(one -> one.name().equals(name)).findFirst();
    Reply<DescribeResponse> reply =
        facts.replies().stream()
            .filter(one -> one.member().equals(name))
            .findFirst()
            .orElseGet(() ->
                Reply.failed(
                    name,
                    facts.isManagedElsewhere(name)
                        ? "it is in another site, and no member here is connected to it"
                        : "it has no pod"));
    Optional<DescribeResponse> response =
        reply.response().filter(one -> one.getIdentity().getName().equals(name));
    String failure =
        reply.response().isPresent()
            ? "a different member responds at its address"
            : reply.failure();
    return new ClusterReport.Member(
        name,
        member.map(this::role).orElseGet(() -> roleFromStatus(status)),
        member.map(one -> siteOf(one.getID())).filter(site -> !site.isEmpty()).orElse(null),
        status.map(MemberStatus::zone).orElse(null),
        status.map(MemberStatus::node).orElse(null),
        response.isPresent() || member.filter(this::isResponseOptional).isPresent()
            ? null
            : failure,
        member.flatMap(this::lag).orElse(null),
        response.map(this::toMeasurements).orElse(null));
  }

  private String siteOf(long memberId) {
    return layout.siteOf(memberId).getName();
  }

  /// Whether a missing response is normal because the member is in another site, which the CLI may
  /// be unable to reach. The other members' connections then show whether the member is running. A
  /// learner in another site needs no connection, because it may not have started yet.
  private boolean isResponseOptional(Member member) {
    boolean connected =
        facts
            .responses()
            .flatMap(one -> findLink(one.getTelemetry(), member).stream())
            .anyMatch(ClusterReport.Link::connected);
    if (facts.resource().isPresent()) {
      return facts.isManagedElsewhere(nameOf(member)) && (connected || member.getIsLearner());
    }
    String site = siteOf(member.getID());
    return connected
        && !site.isEmpty()
        && facts.responses().noneMatch(one -> siteOf(one.getIdentity().getMemberId()).equals(site));
  }

  private String role(Member member) {
    if (facts.freshestResponse().orElseThrow().getRaft().getLeaderId() == member.getID()) {
      return LEADER;
    }
    return member.getIsLearner() ? "learner" : "voter";
  }

  private String roleFromStatus(Optional<MemberStatus> status) {
    return status
        .filter(_ -> listed.isEmpty())
        .map(MemberStatus::role)
        .map(role -> role.name().toLowerCase(Locale.ROOT))
        .orElse("pod");
  }

  private Optional<Long> lag(Member member) {
    return facts
        .leader()
        .map(DescribeResponse::getRaft)
        .flatMap(raft ->
            raft.getProgressList().stream()
                .filter(peer -> peer.getMemberId() == member.getID() && peer.getMatchIndex() > 0)
                .map(peer -> Math.max(0, raft.getPersistedIndex() - peer.getMatchIndex()))
                .findFirst());
  }

  private ClusterReport.Figures toMeasurements(DescribeResponse member) {
    Telemetry telemetry = member.getTelemetry();
    return new ClusterReport.Figures(
        member.getIdentity().getVersion(),
        TimeUnit.NANOSECONDS.toSeconds(member.getIdentity().getUptimeNanos()),
        telemetry.getDisk().getRecentMillis(),
        telemetry.getPauses().getRecentMillis(),
        member.getSpace().getUsedBytes(),
        listed.stream().flatMap(other -> findLink(telemetry, other).stream()).toList());
  }

  private Optional<ClusterReport.Link> findLink(Telemetry from, Member to) {
    return from.getLinksList().stream()
        .filter(link -> link.getMemberId() == to.getID())
        .findFirst()
        .map(link ->
            new ClusterReport.Link(
                nameOf(to),
                link.getConnected(),
                link.hasRoundTripMillis() ? link.getRoundTripMillis() : null,
                link.getLoss()));
  }
}
