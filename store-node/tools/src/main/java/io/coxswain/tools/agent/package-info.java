/// **agent: the process that backs up one cluster.** The members see it as an ordinary client.
///
/// [LogShipper] archives the Raft log. [SnapshotTaker] takes and verifies snapshots and deletes expired ones. [ChainVerifier] replays both
/// and compares the result with the cluster. [ArchiveChooser] and [HistoryGuard] keep the histories of one cluster ID apart.
///
/// Invariants:
/// - All durable state is in the object store, so the agent can be killed at any time.
/// - The archive of another history is neither continued nor pruned.
/// - No member waits for the object store.
/// - A point in time is reported as restorable only after all the data for it is stored.
///
/// Start reading at [Agent].
@NullMarked
package io.coxswain.tools.agent;

import org.jspecify.annotations.NullMarked;
