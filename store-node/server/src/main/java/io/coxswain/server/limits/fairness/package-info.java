/// **Schedules writes by weight before they enter the Raft log.**
///
/// Writes cannot be reordered once they are in the log, so under load they have to queue before it.
/// [ProposalWindow] bounds the writes that are proposed and not yet applied, and [WeightedQueue]
/// orders those that wait. Before that, [PacedWrites] delays the writes of users who have used up
/// their CPU allowance. The package starts no thread and does no I/O.
///
/// Start reading at [WriteScheduler].
@NullMarked
package io.coxswain.server.limits.fairness;

import org.jspecify.annotations.NullMarked;
