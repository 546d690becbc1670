package io.coxswain.cli.etcd.analysis;

import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.LogEvent.Kind;
import io.coxswain.cli.etcd.evidence.Member;
import io.coxswain.cli.etcd.evidence.Observations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Reconstructs a member's links from its log. Starts and planned shutdowns are no outages.
final class LoggedLinks {
  private static final Set<Kind> KINDS =
      Set.of(
          Kind.PEER_ACTIVE,
          Kind.PEER_INACTIVE,
          Kind.STREAM_LOST,
          Kind.PROBE_FAILED,
          Kind.PEER_REMOVED);

  /// The two probers can still fail twice each after a peer has connected.
  private static final int FAILED_PROBES_MIN = 5;

  /// After this long without a failed probe the peer is back, also if the log has only warnings.
  private static final Duration RECOVERED = Duration.ofMinutes(1);

  private LoggedLinks() {}

  static List<Link> of(Member member, Observations cluster) {
    Map<String, List<LogEvent>> byPeer = new TreeMap<>();
    boolean stopping = false;
    for (LogEvent event : member.log()) {
      stopping = event.kind() == Kind.STOPPING || (stopping && event.kind() != Kind.STARTED);
      if (!stopping && KINDS.contains(event.kind()) && !event.subject().isEmpty()) {
        byPeer.computeIfAbsent(event.subject(), _ -> new ArrayList<>()).add(event);
      }
    }
    return byPeer.entrySet().stream()
        .filter(peer -> count(peer.getValue(), Kind.PEER_REMOVED) == 0)
        .map(peer ->
            new Link(
                member.name(),
                cluster.nameOf(peer.getKey()),
                isDown(peer.getValue(), member.log().getLast()),
                Math.max(
                    0, outages(peer.getValue()) - stops(peer.getKey(), peer.getValue(), cluster)),
                0))
        .toList();
  }

  private static boolean isDown(List<LogEvent> events, LogEvent endOfLog) {
    List<LogEvent> sinceActive =
        events.reversed().stream().takeWhile(event -> event.kind() != Kind.PEER_ACTIVE).toList();
    boolean active =
        sinceActive.size() < events.size() && count(sinceActive, Kind.PEER_INACTIVE) == 0;
    Optional<Duration> quiet =
        events
            .getLast()
            .dateTime()
            .flatMap(last -> endOfLog.dateTime().map(end -> Duration.between(last, end)));
    return count(sinceActive, Kind.PROBE_FAILED) >= (active ? FAILED_PROBES_MIN : 1)
        && quiet.filter(time -> time.compareTo(RECOVERED) > 0).isEmpty();
  }

  /// An excerpt may have only the lost streams of an outage.
  private static long outages(List<LogEvent> events) {
    return count(events, Kind.STREAM_LOST) == events.size() ? 1 : count(events, Kind.PEER_INACTIVE);
  }

  /// The peer's shutdowns. If all logs end as the connection is lost, the whole cluster was killed.
  private static long stops(String id, List<LogEvent> events, Observations cluster) {
    boolean lostAtEnd =
        Set.of(Kind.PEER_INACTIVE, Kind.STREAM_LOST).contains(events.getLast().kind());
    return cluster.members().stream()
        .filter(peer -> peer.id().equals(id) && !peer.log().isEmpty())
        .mapToLong(peer -> Math.max(count(peer.log(), Kind.STOPPING), lostAtEnd ? 1 : 0))
        .sum();
  }

  private static long count(List<LogEvent> events, Kind kind) {
    return events.stream().filter(event -> event.kind() == kind).count();
  }
}
