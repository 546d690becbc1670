package io.coxswain.server.state;

import io.coxswain.raft.Entry;
import io.coxswain.server.apply.AppliedMetadata;
import io.coxswain.server.apply.ApplyObserver;
import io.coxswain.server.apply.Outcome;
import io.coxswain.server.apply.StateMachine;
import io.coxswain.server.world.Clock;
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
