package io.coxswain.raft.progress;

/// Mode in which a leader replicates to a follower.
public enum ProgressState {
  /// The follower's match index is unknown. The leader sends one append at a time to find it.
  PROBE,
  /// The logs match, so the leader pipelines appends.
  REPLICATE,
  /// The follower needs compacted entries. Appends are paused while it receives a snapshot.
  SNAPSHOT
}
