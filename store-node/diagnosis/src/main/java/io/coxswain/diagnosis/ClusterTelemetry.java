package io.coxswain.diagnosis;

import io.coxswain.api.site.Site;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Peaks;
import io.coxswain.api.telemetry.Telemetry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/// The telemetry of all members, as one of them has collected it.
///
/// @param self the id of that one
/// @param leads whether it is the leader; else nobody is
/// @param names of all members by id, no two alike
/// @param sites by id, of the members that have one
/// @param members those that have answered of late, `self` among them
public record ClusterTelemetry(
    long self,
    boolean leads,
    List<Long> voters,
    Map<Long, String> names,
    Map<Long, Site> sites,
    NavigableMap<Long, Telemetry> members) {
  /// A member counts as starting for this long, while the JIT compiler warms up.
  public static final long WARM_UP_MILLIS = 60_000;

  /// A link, and who has measured it.
  record Link(long from, LinkTelemetry measured) {
    long to() {
      return measured.getMemberId();
    }

    List<Long> ends() {
      return List.of(from, to());
    }
  }

  String name(long id) {
    return names.getOrDefault(id, Long.toHexString(id));
  }

  Site site(long id) {
    return sites.getOrDefault(id, Site.getDefaultInstance());
  }

  public boolean isTieBreaker(long id) {
    return site(id).getRole() == Site.Role.TIE_BREAKER;
  }

  /// The tie-breakers, if the other voters that can be reached from here form a quorum.
  List<Long> spareTieBreakers() {
    long others = voters.stream().filter(id -> !isTieBreaker(id) && isLiveVoter(id)).count();
    return others > voters.size() / 2
        ? voters.stream().filter(this::isTieBreaker).toList()
        : List.of();
  }

  /// All zeros of one that has not answered.
  Telemetry of(long id) {
    return members.getOrDefault(id, Telemetry.getDefaultInstance());
  }

  /// Whether the member is starting or catching up. For an older member, which does not say so, only its uptime tells. A member that has not
  /// reported is not known to be settling.
  public boolean isSettling(long id) {
    return members.containsKey(id)
        && (of(id).getSettling() || of(id).getUptimeMillis() < WARM_UP_MILLIS);
  }

  /// The size of recurring peaks, or 0 if one of these members is settling or the peaks ended while it was starting. Older members keep
  /// the peaks of their start.
  double recurringMillis(Peaks peaks, long... ids) {
    boolean passing =
        Arrays.stream(ids)
            .filter(members::containsKey)
            .anyMatch(id ->
                isSettling(id)
                    || peaks.getNewestAgeMillis() > of(id).getUptimeMillis() - WARM_UP_MILLIS);
    return passing ? 0 : peaks.getRecurringMillis();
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

  boolean isLiveVoter(long id) {
    return voters.contains(id)
        && (id == self
            || of(self).getLinksList().stream()
                .anyMatch(link -> link.getMemberId() == id && link.getConnected()));
  }
}
