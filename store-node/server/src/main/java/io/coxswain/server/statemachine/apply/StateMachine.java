package io.coxswain.server.statemachine.apply;

import io.coxswain.raft.Entry;
import java.util.ArrayList;
import java.util.List;

/// The Raft state machine. Confined to the applier's thread.
public interface StateMachine {

  /// Returns the applied index and the metadata as of the last applied group.
  AppliedMetadata appliedMetadata();

  /// Applies a prefix of the entries as one atomic group, which is visible to readers and watchers
  /// when this method returns. It applies at least one entry, and stops early once the group has
  /// changed or read too much data.
  ///
  /// @param group consecutive entries that directly follow [AppliedMetadata#index()]
  /// @return one outcome per applied entry, in order
  List<Outcome> apply(List<Entry> group);

  /// Applies all entries, in as many groups as they need.
  default List<Outcome> applyAll(List<Entry> entries) {
    List<Outcome> outcomes = new ArrayList<>(entries.size());
    while (outcomes.size() < entries.size()) {
      outcomes.addAll(apply(entries.subList(outcomes.size(), entries.size())));
    }
    return outcomes;
  }

  /// Deletes a bounded number of compacted records. Called while the applier is idle.
  ///
  /// @return whether more records remain to be deleted
  boolean runCompactionStep();
}
