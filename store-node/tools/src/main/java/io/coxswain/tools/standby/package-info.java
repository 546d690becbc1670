/// **standby: replicates a primary into a standby cluster, and switches their roles.**
///
/// The [Replicator] copies the primary's Raft log, and [Promoter] performs planned and forced promotions. Neither keeps state: the clusters
/// do, and every change is conditional on it. So either can be killed, or run twice. Decision 064 gives the reasons.
///
/// Invariant: without a forced promotion, at most one of the two clusters accepts writes, and it has all acknowledged ones.
///
/// Start reading at [Replicator].
@NullMarked
package io.coxswain.tools.standby;

import org.jspecify.annotations.NullMarked;
