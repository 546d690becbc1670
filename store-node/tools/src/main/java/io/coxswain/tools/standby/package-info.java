/// **standby: replicates a primary into a standby cluster, and switches their roles.**
///
/// The [PairTable] says what the state of both clusters allows. The [Replicator] replays the primary's Raft log and fences, the [Promoter]
/// carries out a person's commands, and the [PairMonitor] runs the [TakeoverCheck]. The clusters keep the state, and every change is
/// conditional on it, so each can be killed, or run twice. Decisions 064 and 095 give the reasons.
///
/// Invariant: without a forced promotion or a recovery, at most one of the two clusters accepts writes, and it has all acknowledged ones.
///
/// Start reading at [PairTable].
@NullMarked
package io.coxswain.tools.standby;

import org.jspecify.annotations.NullMarked;
