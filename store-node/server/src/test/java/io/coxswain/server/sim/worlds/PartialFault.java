package io.coxswain.server.sim.worlds;

import io.coxswain.server.sim.SimulatedNetwork;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.List;

/// Faults of one member or one link that leave a healthy, connected quorum.
enum PartialFault {
  LINK_CUT("BrokenLink"),
  LINK_CUT_ONE_WAY("BrokenLink"),
  LINK_MTU("WrongMtu"),
  ISOLATED("MemberCutOff"),
  RECEIVES_NOTHING("MemberCutOff"),
  SENDS_NOTHING("MemberCutOff"),
  MTU("WrongMtu"),
  MTU_OUTGOING("WrongMtu"),
  DISK_HANGS("SlowDisk"),
  APPLIER_HANGS("ApplyStalled");

  static final Duration DURATION = Duration.ofSeconds(30);

  /// The cause that the faulty member must name.
  final String cause;

  PartialFault(String cause) {
    this.cause = cause;
  }

  boolean isOfOneLink() {
    return this == LINK_CUT || this == LINK_CUT_ONE_WAY || this == LINK_MTU;
  }

  /// @param others a fault of one link strikes that to the first of them
  void inject(SimulatedNetwork network, SimulatedHost host, List<SimulatedHost> others) {
    for (SimulatedHost other : isOfOneLink() ? others.subList(0, 1) : others) {
      switch (this) {
        case LINK_CUT, ISOLATED -> {
          network.swallow(host.name(), other.name());
          network.swallow(other.name(), host.name());
        }
        case LINK_CUT_ONE_WAY, SENDS_NOTHING -> network.swallow(host.name(), other.name());
        case RECEIVES_NOTHING -> network.swallow(other.name(), host.name());
        case LINK_MTU, MTU -> {
          network.mtu().dropLargePackets(host.name(), other.name());
          network.mtu().dropLargePackets(other.name(), host.name());
        }
        case MTU_OUTGOING -> network.mtu().dropLargePackets(host.name(), other.name());
        case DISK_HANGS -> TunedCluster.stallLog(host, DURATION.toMillis());
        case APPLIER_HANGS -> host.life().orElseThrow().lanes.stall("applier", DURATION.toNanos());
      }
    }
  }
}
