package io.coxswain.server.cluster.tuning;

import io.coxswain.api.site.Site;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.cluster.health.MemberNames;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Holds the latest telemetry of the other members. Confined to the [Tuner]'s lane.
final class PeerTelemetry {
  /// Telemetry is kept this long, so that the evidence about a pausing or flapping member survives
  /// the gaps between its responses.
  private static final long KEEP_NANOS = 30_000_000_000L;

  private final Map<Long, TimedTelemetry> responses = new HashMap<>();

  private record TimedTelemetry(long requestedNanos, Telemetry telemetry) {}

  void add(long member, long requestedNanos, Telemetry telemetry) {
    responses.merge(
        member,
        new TimedTelemetry(requestedNanos, telemetry),
        (one, other) -> other.requestedNanos - one.requestedNanos > 0 ? other : one);
  }

  /// Combines the peers' telemetry with this member's, after evicting expired entries.
  ClusterTelemetry combineWith(
      Telemetry own, RaftStatus status, List<Member> members, long nowNanos) {
    responses
        .entrySet()
        .removeIf(response ->
            nowNanos - response.getValue().requestedNanos > KEEP_NANOS
                || !status.conf().contains(response.getKey()));
    NavigableMap<Long, Telemetry> all = new TreeMap<>(Map.of(status.id(), own));
    responses.forEach((id, response) ->
        all.put(
            id,
            response.telemetry.toBuilder()
                .setAgeMillis(TimeUnit.NANOSECONDS.toMillis(nowNanos - response.requestedNanos))
                .build()));
    Map<Long, Site> sites =
        members.stream()
            .filter(Member::hasSite)
            .collect(Collectors.toMap(Member::id, Member::site));
    return new ClusterTelemetry(
        status.id(),
        status.role() == RoleKind.LEADER,
        status.conf().voters(),
        MemberNames.of(members),
        sites,
        all);
  }
}
