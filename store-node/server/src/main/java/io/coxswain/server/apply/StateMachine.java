package io.coxswain.server.apply;

import io.coxswain.raft.Entry;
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

  /// A bounded piece of housekeeping for idle moments (removing what compaction gave up).
  ///
  /// @return whether there is more to do
  boolean tidy();
}
