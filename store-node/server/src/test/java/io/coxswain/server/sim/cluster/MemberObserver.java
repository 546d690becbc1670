package io.coxswain.server.sim.cluster;

import io.coxswain.raft.Entry;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.statemachine.apply.Outcome;

/// Follows the state machines of the members that clients can reach.
public interface MemberObserver {
  MemberObserver NONE = new MemberObserver() {};

  /// A member has opened its state, and has applied nothing yet.
  default void started(MemberCore.Running member) {}

  /// A member is about to apply an entry.
  default void committed(Entry entry) {}

  default void applied(Entry entry, Outcome outcome) {}
}
