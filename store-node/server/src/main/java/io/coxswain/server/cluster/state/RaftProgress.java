package io.coxswain.server.cluster.state;

import io.coxswain.raft.SnapshotMeta;

/// Reports the progress of applying and of snapshots to consensus. Thread-safe, never blocks.
public interface RaftProgress {
  /// Everything up to this entry is applied.
  void reportApplied(long index);

  /// The first entry of `term` and all earlier entries are applied, and their callers have a
  /// response.
  void reportTermApplied(long term);

  /// A snapshot has replaced the state.
  void reportSnapshotInstalled(SnapshotMeta meta);

  /// The transfer of a snapshot to another member has ended.
  ///
  /// @param complete whether all of it arrived
  void reportSnapshotSent(long member, boolean complete);
}
