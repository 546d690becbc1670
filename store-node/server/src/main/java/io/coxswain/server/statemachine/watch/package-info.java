/// **Watches: ordered delivery of every change.**
///
/// Delivers the events of applied revisions to watchers, live and from history. The package does not use Raft or gRPC.
///
/// `WatchGuaranteesTest` tests these guarantees for each watcher:
/// - Ordered: revisions never decrease.
/// - Reliable and unique: no event is lost or repeated, whether the watcher is live, lagging or blocked, or the member installs a snapshot.
/// - Atomic: the events of one revision are never split, unless the watcher allows fragments or they are too large for memory and its client joins fragments (`LargeRevisions`).
/// - Events carry `prev_kv`, or the watcher is cancelled. Only a watch that starts at the compacted revision gets that revision without it (`PreviousValuesTest`).
/// - Resumable: a watch can start at the compaction revision or later. An earlier revision is reported as compacted.
/// - A progress notification never overtakes events.
/// - No revision is sent after the one at which the client lost its permission (`WithdrawnAccessTest`).
/// - A slow watcher delays neither writes nor other watchers.
/// - Pending responses stay within their share of memory (`SendBudget`, `WatchMemoryTest`).
///
/// Start reading at `WatchLane`.
@NullMarked
package io.coxswain.server.statemachine.watch;

import org.jspecify.annotations.NullMarked;
