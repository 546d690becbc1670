/// **standby: replicates a primary into a standby cluster, and switches their roles.**
///
/// The [PairTable] maps the states of both clusters to the allowed transitions. The [Replicator]
/// replays the primary's Raft log and fences a superseded cluster. The [Promoter] executes an
/// administrator's commands, and the [PairMonitor] runs the [TakeoverCheck]. The state is stored in
/// the clusters, and every change is conditional on it, so each of these components can be killed
/// or run twice. Decisions 064 and 095 give the reasons.
///
/// Invariant: without a forced promotion or a recovery, at most one of the two clusters accepts
/// writes, and it has all acknowledged writes.
///
/// Start reading at [PairTable].
@NullMarked
package io.coxswain.tools.standby;

import org.jspecify.annotations.NullMarked;
