/// **Schedules writes by weight before they enter the Raft log.**
///
/// The log cannot be reordered, so a queue has to form in front of it. [ProposalWindow] bounds the work that is proposed and not yet applied,
/// and [WeightedQueue] orders the rest. [PacedWrites] first holds back the writes of paced users. The package starts no thread and does no I/O.
///
/// Start reading at [WriteScheduler].
@NullMarked
package io.coxswain.server.limits.fairness;

import org.jspecify.annotations.NullMarked;
