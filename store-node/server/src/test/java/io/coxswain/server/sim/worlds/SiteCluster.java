package io.coxswain.server.sim.worlds;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Two members in the east and two in the west, 40 ms apart, and a tie-breaker in the north, 80 ms from both.
final class SiteCluster {
  private static final long MILLI = 1_000_000;
  private static final List<String> NAMES = List.of("east0", "east1", "west0", "west1", "north0");

  final SimulatedCluster cluster;
  private long writer;
  private long puts;
  private long acknowledgedNanos;
  private long longestGapNanos;

  /// Returns when the members have settled. The timeouts begin where tuning would take them.
  SiteCluster(long seed) {
    cluster = new SimulatedCluster(seed);
    connect();
    String all =
        NAMES.stream()
            .map(name -> "%s=http://%s:2380".formatted(name, name))
            .collect(Collectors.joining(","));
    for (String name : NAMES) {
      List<String> flags =
          new ArrayList<>(
              List.of(
                  "--initial-cluster=" + all,
                  "--site=" + siteOf(name),
                  "--tempo=auto",
                  "--heartbeat-interval=50",
                  "--election-timeout=500"));
      if (siteOf(name).equals("north")) {
        flags.add("--site-role=tie-breaker");
      }
      cluster.add(name, flags).start();
    }
    cluster.await("a cluster", cluster::converged);
    seconds(70);
  }

  private static String siteOf(String name) {
    return name.substring(0, name.length() - 1);
  }

  /// Ends all partitions.
  void connect() {
    cluster.network().heal();
    for (String from : NAMES) {
      for (String to : NAMES) {
        if (!siteOf(from).equals(siteOf(to))) {
          boolean north = from.startsWith("north") || to.startsWith("north");
          cluster.network().slowDown(from, to, (north ? 40 : 20) * MILLI);
        }
      }
    }
  }

  void cutOff(String site) {
    for (String from : NAMES) {
      for (String to : NAMES) {
        if (from.startsWith(site) != to.startsWith(site)) {
          cluster.network().swallow(from, to);
        }
      }
    }
  }

  void seconds(long count) {
    cluster.run(Duration.ofSeconds(count));
  }

  SimulatedHost host(String name) {
    return cluster.host(name).orElseThrow();
  }

  MemberCore.Running leading() {
    return cluster.leader().flatMap(SimulatedHost::core).orElseThrow();
  }

  /// Empty while there is no leader.
  String leadingSite() {
    return cluster.leader().map(host -> siteOf(host.name())).orElse("");
  }

  /// The one of east and west that does not lead.
  String followingSite() {
    return leadingSite().equals("east") ? "west" : "east";
  }

  long term() {
    return leading().consensus().view().term();
  }

  long electionMillis() {
    return leading().consensus().view().electionNanos() / MILLI;
  }

  /// Replaces the writer with one that sends a put to this site at each interval, without waiting for earlier ones.
  void writeIn(String site, long intervalMillis) {
    writeEvery(nextWriter(), host(site + "0"), intervalMillis * MILLI);
  }

  /// Replaces the writer with one that waits for each response. After a failover it must also wait for the put that the old leader lost.
  void writeOneAtATimeIn(String site) {
    writeInTurn(nextWriter(), host(site + "0"));
  }

  private long nextWriter() {
    acknowledgedNanos = cluster.world().nowNanos();
    longestGapNanos = 0;
    return ++writer;
  }

  private void writeEvery(long id, SimulatedHost host, long intervalNanos) {
    if (id == writer) {
      put(host, () -> {});
      cluster.world().after(intervalNanos, () -> writeEvery(id, host, intervalNanos));
    }
  }

  private void writeInTurn(long id, SimulatedHost host) {
    if (id == writer) {
      put(host, () -> cluster.world().after(MILLI, () -> writeInTurn(id, host)));
    }
  }

  private void put(SimulatedHost host, Runnable answered) {
    // The history checks require that no value is written twice.
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("writer"))
            .setValue(ByteString.copyFromUtf8(Long.toString(++puts)))
            .build();
    cluster.call(
        host,
        member -> member.requests().propose(RequestKind.PUT, put),
        (applied, _) -> {
          if (applied != null) {
            longestGapNanos =
                Math.max(longestGapNanos, cluster.world().nowNanos() - acknowledgedNanos);
            acknowledgedNanos = cluster.world().nowNanos();
          }
          answered.run();
        });
  }

  void stopWriting() {
    writer++;
  }

  /// The longest time without an acknowledged put of the present writer, including a gap that has not ended.
  long longestGapMillis() {
    return Math.max(longestGapNanos, cluster.world().nowNanos() - acknowledgedNanos) / MILLI;
  }
}
