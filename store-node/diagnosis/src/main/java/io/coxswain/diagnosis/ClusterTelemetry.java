package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// The telemetry of all members, as one of them has collected it.
///
/// @param self the id of that one
/// @param leads whether it is the leader; else nobody is
/// @param names of all members by id, no two alike
/// @param members those that have answered of late, `self` among them
public record ClusterTelemetry(
    long self,
    boolean leads,
    List<Long> voters,
    Map<Long, String> names,
    SortedMap<Long, Telemetry> members) {
  /// A member counts as starting for this long, while the JIT compiler warms up.
  public static final Duration WARM_UP = Duration.ofSeconds(60);

  /// A delay this little above a pause or a retransmission is put down to that.
  static final double EXPLAINED_MARGIN = 1.25;

  /// Linux retransmits after a round trip and this.
  private static final double RTO_MARGIN_MILLIS = 200;

  /// Up to this loss, two losses in a row are not expected.
  private static final double RARE_LOSS = 1e-3;

  /// A link, and who has measured it.
  record Link(long from, LinkTelemetry measured) {
    long to() {
      return measured.getMemberId();
    }
  }

  String name(long id) {
    return names.getOrDefault(id, Long.toHexString(id));
  }

  /// All zeros of one that has not answered.
  Telemetry of(long id) {
    return members.getOrDefault(id, Telemetry.getDefaultInstance());
  }

  /// Whether the member is starting or catching up. For an older member, which does not say so, only its uptime tells. A member that has not
  /// reported is not known to be settling.
  public boolean isSettling(long id) {
    return members.containsKey(id)
        && (of(id).getSettling() || of(id).getUptimeMillis() < WARM_UP.toMillis());
  }

  List<Link> links() {
    List<Link> links = new ArrayList<>();
    members.forEach(
        (id, member) -> member.getLinksList().forEach(link -> links.add(new Link(id, link))));
    return links;
  }

  /// Those that stand and are measured, between voters that can be reached from here.
  List<Link> votersLinks() {
    return links().stream()
        .filter(link ->
            link.measured().getConnected()
                && link.measured().hasRoundTripMillis()
                && isLiveVoter(link.from())
                && isLiveVoter(link.to()))
        .toList();
  }

  private boolean isLiveVoter(long id) {
    return voters.contains(id)
        && (id == self
            || of(self).getLinksList().stream()
                .anyMatch(link -> link.getMemberId() == id && link.getConnected()));
  }

  /// How long a message may wait for its retransmissions, which back off by doubling.
  double retransmissionMillis(Link link) {
    LinkTelemetry measured = link.measured();
    double rto =
        Math.max(measured.getTcpRtoMillis(), measured.getRoundTripMillis() + RTO_MARGIN_MILLIS);
    return measured.getLoss() <= 0 ? 0 : measured.getLoss() <= RARE_LOSS ? rto : 3 * rto;
  }

  /// The network's part of a round trip. A member that stands still most of the time answers most echoes late, and its own come
  /// back at once: then the other direction tells.
  double networkRoundTripMillis(Link link) {
    double measured = link.measured().getRoundTripMillis();
    if (measured > EXPLAINED_MARGIN * of(link.to()).getPauses().getRecentMillis()) {
      return measured;
    }
    return of(link.to()).getLinksList().stream()
        .filter(back -> back.getMemberId() == link.from() && back.hasRoundTripMillis())
        .mapToDouble(LinkTelemetry::getRoundTripMillis)
        .reduce(measured, Math::min);
  }

  /// The delay of an echo, or 0 if a pause of either end or a retransmission explains it.
  double unexplained(Link link, double delayMillis) {
    double pause =
        Math.max(
            of(link.from()).getPauses().getRecentMillis(),
            of(link.to()).getPauses().getRecentMillis());
    return delayMillis > EXPLAINED_MARGIN * Math.max(pause, retransmissionMillis(link))
        ? delayMillis
        : 0;
  }
}
