package io.coxswain.server.sim.worlds;

import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.List;

/// Stalls and leader transfers during which a quorum commits. Each is repeated in rounds.
enum LeaseFault {
  LEADERS_DISK,
  ONE_DISK,
  DISKS_IN_TURN,
  LEADERS_APPLIER,
  APPLIERS_IN_TURN,
  TRANSFERS_EVERY_SECOND,
  TRANSFERS_TWICE_A_SECOND,
  /// One of the leaders never applies the first entry of its term.
  TRANSFERS_AND_ONE_APPLIER;

  /// Injects the fault, and runs the cluster until the next round is due.
  void runRound(SimulatedCluster cluster, int round, Duration stall) {
    List<SimulatedHost> hosts = cluster.hosts();
    SimulatedHost inTurn = hosts.get(round % hosts.size());
    SimulatedHost leader = cluster.leader().orElse(inTurn);
    Duration second = Duration.ofSeconds(1);
    cluster.run(
        switch (this) {
          case LEADERS_DISK -> stall(leader, "wal", stall);
          case ONE_DISK -> stall(hosts.getFirst(), "wal", stall.plus(second)).minus(second);
          case DISKS_IN_TURN -> stall(inTurn, "wal", stall);
          case LEADERS_APPLIER -> stall(leader, "applier", stall);
          case APPLIERS_IN_TURN -> stall(inTurn, "applier", stall);
          case TRANSFERS_EVERY_SECOND -> transfer(leader, inTurn, second);
          case TRANSFERS_TWICE_A_SECOND -> transfer(leader, inTurn, second.dividedBy(2));
          case TRANSFERS_AND_ONE_APPLIER -> {
            stall(hosts.getFirst(), "applier", second.multipliedBy(2));
            yield transfer(leader, inTurn, second);
          }
        });
  }

  private static Duration stall(SimulatedHost host, String lane, Duration time) {
    host.life().orElseThrow().lanes.stall(lane, time.toNanos());
    return time;
  }

  private static Duration transfer(SimulatedHost from, SimulatedHost to, Duration term) {
    from.mayHandOver(term);
    var _ = from.core().orElseThrow().leadership().transferTo(to.core().orElseThrow().memberId());
    return term;
  }
}
