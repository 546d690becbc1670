package io.coxswain.server.apply;

import io.coxswain.raft.Entry;

/// Is told while an entry is applied that is large, or has a large effect. If the process ends in
/// between, that entry may have exhausted its memory. Called on the applier's thread.
public interface LargeEntries {
  LargeEntries NONE =
      new LargeEntries() {
        @Override
        public void started(Entry entry) {}

        @Override
        public void finished() {}
      };

  /// May be called more than once for an entry.
  void started(Entry entry);

  /// Called after every group, whether or not it had a large entry.
  void finished();
}
