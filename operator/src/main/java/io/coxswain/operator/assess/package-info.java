/// **assess — what a view means.**
///
/// Job: facts that both the plan and status go by: who is healthy, what a quorum bears, which version and space are wanted, what
/// keeps a pod from running.
/// May touch: the view's types, the custom resource's records.
/// Must not touch: clients, clocks, threads (an architecture test holds it to that), nor `plan`.
/// Called by: `plan`, `resource`, `status`, `controller`.
/// Invariants: pure functions; what is unknown is empty, never guessed.
/// Start reading at: [Health], then [QuorumMath].
@NullMarked
package io.coxswain.operator.assess;

import org.jspecify.annotations.NullMarked;
