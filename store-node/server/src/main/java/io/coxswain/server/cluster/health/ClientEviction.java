package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.ClientHost;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.diagnosis.health.Connectivity;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Decides which client hosts a starved member disconnects (decision 091). Thread-safe, but
/// [#hostsToReport()] is confined to the [HealthMonitor]'s lane.
///
/// Rejecting a call costs almost as much CPU as serving it, so a starved member cannot offer each
/// call another member. It learns from the other members which clients are connected to them too.
final class ClientEviction {
  /// Keeps the report small.
  static final int HOSTS_MAX = 8;

  private static final Comparator<ClientHost> BUSIEST_FIRST =
      Comparator.comparingInt(ClientHost::getConnections)
          .reversed()
          .thenComparing(ClientHost::getIpAddress);

  private final Supplier<ClientConnections> clients;

  /// The last report of each other voter. A starved member reads new ones late.
  private final Map<Long, HealthReport> reports = new ConcurrentHashMap<>();

  private Set<String> evicted = Set.of();
  private Map<String, Integer> counts = Map.of();
  private List<ClientHost> reported = List.of();

  ClientEviction(Supplier<ClientConnections> clients) {
    this.clients = clients;
  }

  /// The hosts for this member's report. Every report has them, because a member must know them
  /// before it starves.
  List<ClientHost> hostsToReport() {
    Map<String, Integer> current = clients.get().countByHost();
    if (!current.equals(counts)) {
      counts = Map.copyOf(current);
      reported =
          current.entrySet().stream()
              .map(host ->
                  ClientHost.newBuilder()
                      .setIpAddress(host.getKey())
                      .setConnections(host.getValue())
                      .build())
              .sorted(BUSIEST_FIRST)
              .limit(HOSTS_MAX)
              .toList();
    }
    return reported;
  }

  void recordReports(Connectivity cluster) {
    reports.putAll(cluster.reports());
    reports.keySet().retainAll(cluster.voters());
    reports.remove(cluster.self());
  }

  /// @param loopsStuck whether the client event loops are too far behind to close a connection
  ///     gracefully
  synchronized void update(boolean starved, boolean loopsStuck) {
    Set<String> before = evicted;
    evicted = starved ? hostsToEvict() : Set.of();
    if (!before.isEmpty() || !evicted.isEmpty()) {
      clients.get().evict(evicted, loopsStuck);
    }
  }

  /// A host qualifies if every healthy voter has at least as many connections from it as this
  /// member. A client that has only this endpoint makes this member's count higher.
  private Set<String> hostsToEvict() {
    Set<String> hosts = new HashSet<>();
    for (String host : evicted) {
      if (fewestConnections(host) > 0) {
        hosts.add(host);
      }
    }
    for (Map.Entry<String, Integer> host : clients.get().countByHost().entrySet()) {
      if (fewestConnections(host.getKey()) >= host.getValue()) {
        hosts.add(host.getKey());
      }
    }
    return hosts;
  }

  /// The lowest number of connections that a healthy member has from the host, or 0 if no member is
  /// healthy.
  private int fewestConnections(String host) {
    int fewest = Integer.MAX_VALUE;
    for (HealthReport report : reports.values()) {
      if (report.getSickness() == Sickness.NONE
          && report.getPausedPercent() < StarvationMeter.PAUSED_PERCENT_MIN) {
        fewest = Math.min(fewest, connections(host, report));
      }
    }
    return fewest == Integer.MAX_VALUE ? 0 : fewest;
  }

  private static int connections(String host, HealthReport report) {
    for (ClientHost listed : report.getClientHostsList()) {
      if (listed.getIpAddress().equals(host)) {
        return listed.getConnections();
      }
    }
    return 0;
  }
}
