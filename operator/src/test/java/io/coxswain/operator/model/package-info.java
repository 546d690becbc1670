/// **model — an in-memory cluster for tests.**
///
/// Job: a simple model of a StatefulSet and of Raft membership. Tests build views from it and run the real reconcile against it.
/// May use: the operator's packages. Must not use: clients or clocks.
/// Used by: the tests of `plan`, `status`, `resource` and `controller`.
/// Invariants: it rejects what the real systems reject, such as a stale membership index or a change without a quorum.
/// Start reading at: [ModelCluster].
@NullMarked
package io.coxswain.operator.model;

import org.jspecify.annotations.NullMarked;
