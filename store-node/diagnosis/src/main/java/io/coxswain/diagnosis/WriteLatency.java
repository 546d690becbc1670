package io.coxswain.diagnosis;

import io.coxswain.diagnosis.ClusterTelemetry.Link;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/// Predicts the time that writes spend between members: a round trip from the member that receives the write to the leader, and one from the
/// leader to its quorum.
final class WriteLatency {
  private final ClusterTelemetry cluster;
  private final List<Link> links;

  /// The voters that the leader reaches. Only their write rates count, because the rates that a
  /// lost site last reported are stale.
  private final List<Long> live;

  WriteLatency(ClusterTelemetry cluster) {
    this.cluster = cluster;
    this.links = cluster.voterLinks();
    this.live = cluster.voters().stream().filter(cluster::isLiveVoter).toList();
  }

  double writesPerSecond() {
    return live.stream().mapToDouble(this::writesPerSecond).sum();
  }

  double writesPerSecond(long id) {
    return live.contains(id) ? cluster.telemetryOf(id).getWritesPerSecond() : 0;
  }

  /// The mean write latency if `leader` were the leader, weighted by each member's write rate.
  /// Without writes, it is the latency of a write sent directly to the leader. Empty if that voter
  /// cannot reach a quorum, or misses a voter that the current leader reaches.
  OptionalDouble expectedMillis(long leader) {
    double[] roundTrips =
        live.stream().flatMapToDouble(id -> roundTripMillis(leader, id).stream()).toArray();
    int quorum = cluster.voters().size() / 2 + 1;
    if (!live.contains(leader) || roundTrips.length < Math.max(quorum, live.size())) {
      return OptionalDouble.empty();
    }
    double forwarding = 0;
    for (int i = 0; i < roundTrips.length; i++) {
      forwarding += roundTrips[i] * writesPerSecond(live.get(i));
    }
    double commit = DoubleStream.of(roundTrips).sorted().toArray()[quorum - 1];
    return OptionalDouble.of(commit + (forwarding > 0 ? forwarding / writesPerSecond() : 0));
  }

  /// The round-trip time as measured by `from`, or empty if it has no connection.
  OptionalDouble roundTripMillis(long from, long to) {
    return from == to
        ? OptionalDouble.of(0)
        : links.stream()
            .filter(link -> link.from() == from && link.to() == to)
            .mapToDouble(link -> link.measured().getRoundTripMillis())
            .findFirst();
  }
}
