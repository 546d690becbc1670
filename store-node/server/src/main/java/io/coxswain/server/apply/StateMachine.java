package io.coxswain.server.apply;

import io.coxswain.raft.Entry;
import java.util.ArrayList;
import java.util.List;

/// The replicated state, carried forward entry by entry. One thread, the applier's.
public interface StateMachine {

  /// Where the state stands now: after the last group.
  AppliedMetadata standing();

  /// Applies the first entries as one atomic group, which readers and watchers see when this
  /// returns. The group ends early, after at least one entry, when its effect has grown large.
  ///
  /// @param group the entries that follow [AppliedMetadata#index()], in order, without a gap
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

  /// A bounded piece of housekeeping for idle moments (removing what compaction gave up).
  ///
  /// @return whether there is more to do
  boolean tidy();
}
