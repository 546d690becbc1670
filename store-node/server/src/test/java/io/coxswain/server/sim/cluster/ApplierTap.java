package io.coxswain.server.sim.cluster;

import io.coxswain.raft.Entry;
import io.coxswain.server.cluster.state.ApplierEvent;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SimulatedLanes;
import io.coxswain.server.statemachine.apply.Outcome;
import java.util.List;
import java.util.Optional;

/// Passes the work of one process's applier to the cluster's [MemberObserver].
record ApplierTap(SimulatedCluster cluster, SimulatedHost host, SimulatedLife life)
    implements SimulatedLanes.Onlooker {
  void started(MemberCore.Running member) {
    life.lanes.tell(this);
    observer().started(member);
  }

  @Override
  public void turnBegins(String lane) {}

  @Override
  public void takes(String lane, Object event) {
    if (event instanceof ApplierEvent.Committed(List<Entry> entries)) {
      entries.forEach(observer()::committed);
    }
  }

  void applied(List<Entry> group, List<Outcome> outcomes) {
    for (int i = 0; i < group.size(); i++) {
      observer().applied(group.get(i), outcomes.get(i));
    }
  }

  private MemberObserver observer() {
    return host.core().isPresent() && host.life().equals(Optional.of(life))
        ? cluster.observer()
        : MemberObserver.NONE;
  }
}
