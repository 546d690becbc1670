package io.coxswain.server.cluster.state;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.ApplyObserver;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.apply.StateMachine;
import java.util.List;

/// Wraps a state machine, and reports each applied group and its duration to an observer.
public record ObservedState(StateMachine state, Clock clock, ApplyObserver observer)
    implements StateMachine {
  @Override
  public AppliedMetadata appliedMetadata() {
    return state.appliedMetadata();
  }

  @Override
  public List<Outcome> apply(List<Entry> group) {
    long start = clock.nanoTime();
    List<Outcome> outcomes = state.apply(group);
    observer.onApplied(group.subList(0, outcomes.size()), outcomes, clock.nanoTime() - start);
    return outcomes;
  }

  @Override
  public boolean runCompactionStep() {
    return state.runCompactionStep();
  }
}
