package io.coxswain.server.sim.worlds;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.diagnosis.Findings;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Three members on [BusyCores] under a light load, and every finding that any of them has reported since the bootstrap.
final class BusyCluster {
  final SimulatedCluster cluster;
  final BusyCores cores;
  final List<Finding> reported = new ArrayList<>();

  BusyCluster(long seed, boolean tuned, boolean proxied) {
    cluster = new SimulatedCluster(seed);
    cores = new BusyCores(cluster, seed, proxied);
    cluster.runOn(cores);
    List<String> flags =
        new ArrayList<>(
            List.of("--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380"));
    if (tuned) {
      flags.add("--tempo=auto");
    }
    List.of("a", "b", "c").forEach(name -> cores.start(cluster.add(name, flags)));
    cluster.await("a cluster", cluster::converged);
  }

  void warmUp() {
    seconds(ClusterTelemetry.WARM_UP_MILLIS / 1000 + 10);
  }

  void seconds(long count) {
    for (long i = 0; i < 2 * count; i++) {
      cluster
          .leader()
          .flatMap(SimulatedHost::core)
          .ifPresent(leader -> {
            var _ = TunedCluster.put(leader);
          });
      cluster.run(Duration.ofMillis(500));
      cluster
          .running()
          .forEach(member -> reported.addAll(Findings.of(member.tuner().assessment())));
    }
  }

  /// Delays both directions between a host and all others.
  void delay(SimulatedHost host, long roundTripNanos) {
    for (SimulatedHost other : cluster.hosts()) {
      cluster.network().slowDown(host.name(), other.name(), roundTripNanos / 2);
      cluster.network().slowDown(other.name(), host.name(), roundTripNanos / 2);
    }
  }
}
