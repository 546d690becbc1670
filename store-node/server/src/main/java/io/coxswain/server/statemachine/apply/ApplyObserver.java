package io.coxswain.server.statemachine.apply;

import io.coxswain.raft.Entry;
import java.util.List;

/// Observes every applied group of entries. It runs on the applier lane, so it must be fast.
public interface ApplyObserver {
  /// @param outcomes one for each entry of the group
  /// @param nanos how long applying the group took, commit included
  void onApplied(List<Entry> group, List<Outcome> outcomes, long nanos);
}
