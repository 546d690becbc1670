package io.coxswain.server.statemachine.apply;

import io.coxswain.raft.Entry;

/// Observes the start and end of applying an entry that is large or changes much data. If the
/// process dies between the two calls, that entry may have exhausted its memory. Called on the
/// applier's thread.
public interface LargeEntryObserver {
  LargeEntryObserver NONE =
      new LargeEntryObserver() {
        @Override
        public void onEntryStarted(Entry entry) {}

        @Override
        public void onGroupFinished() {}
      };

  /// Reports that a large entry is being applied. The same entry may be reported more than once.
  void onEntryStarted(Entry entry);

  /// Called after every group, whether or not it had a large entry.
  void onGroupFinished();
}
