/// **assess — facts derived from a view.**
///
/// Job: compute what both planning and status need: which members are healthy, how many failures the quorum tolerates, which version and
/// quota the spec asks for, and why a pod is not running.
/// The facts about the member list, volumes and rolling updates are in the subpackages `membership`, `volume` and `rollout`.
/// May use: `view` and the CRD records.
/// Must not use: clients, clocks or threads (an architecture test checks this), or `plan`.
/// Used by: the planning packages, `resource`, `status` and `controller`.
/// Invariants: an unknown value is empty, not guessed.
/// Start reading at: [io.coxswain.operator.assess.membership.Health], then [io.coxswain.operator.assess.membership.QuorumMath].
@NullMarked
package io.coxswain.operator.assess;

import org.jspecify.annotations.NullMarked;
