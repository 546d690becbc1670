/// **Periodic background jobs that check the member or the cluster.**
///
/// - [DiskSpaceMonitor] stops writes before the disk is full, and reclaims space.
/// - [CorruptionChecker] compares the members' data hashes, and [HashReporter] lets the operator
///   compare them.
/// - [AutoCompactor] compacts old revisions.
/// - [ClusterMonitor] publishes this member's attributes and maintains the cluster's version, timeouts and alarms.
/// - [FeatureLevels] raises the feature level.
///
/// The jobs do not access the Raft core or the WAL. A job changes replicated state only through proposals. After a loss of leadership, it keeps
/// checking and stops proposing.
///
/// Start reading at `ClusterMonitor`, then `DiskSpaceMonitor`.
@NullMarked
package io.coxswain.server.cluster.monitor;

import org.jspecify.annotations.NullMarked;
