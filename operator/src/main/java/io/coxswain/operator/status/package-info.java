/// **status — computes the status of StoreClusters and StoreTasks.**
///
/// Job: a pure function from a view, a decision and its outcome to the complete status. Each
/// condition is one class.
/// May use: `view`, the planning packages' types, `tempo`, and the reasons in `event`.
/// Must not use: clients or clocks; the time comes from the view.
/// Used by: `controller`, at the end of a reconcile.
/// Invariants: every condition has a reason from the fixed list. `lastTransitionTime` changes only
/// with the condition's status, or when an intended state or a warning starts or ends. A change in
/// measurements alone does not cause an immediate status write ([StatusChange]).
/// Start reading at: [StatusAssembler].
@NullMarked
package io.coxswain.operator.status;

import org.jspecify.annotations.NullMarked;
