package io.coxswain.server.cluster.state;

import io.coxswain.raft.Entry;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Events of the apply lane; their order matters.
public sealed interface ApplierEvent {

  /// Consecutive entries that are committed and in this member's WAL.
  record Committed(List<Entry> entries) implements ApplierEvent {}

  /// Reads that may be served once `index` is applied.
  record Serve(long index, List<CompletableFuture<Void>> readers) implements ApplierEvent {}

  /// Starts replacing the state with a received snapshot. No entry is applied until that is done.
  record Install(SnapshotMeta meta) implements ApplierEvent {}

  /// The WAL's record of the snapshot is durable, so the installation can continue.
  record InstallLogged(SnapshotMeta meta) implements ApplierEvent {}

  /// Discards a received snapshot that the Raft core has declined. This runs on the apply lane so
  /// that it cannot race with an installation that deletes the same files.
  record Declined(Runnable discard) implements ApplierEvent {}

  /// Copies the state to a new directory. The future completes with the copy's applied metadata.
  record Checkpoint(String directory, CompletableFuture<AppliedMetadata> result)
      implements ApplierEvent {}
}
