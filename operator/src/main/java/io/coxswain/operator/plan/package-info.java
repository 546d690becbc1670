/// **plan — decides the next step for a cluster.**
///
/// Job: a pure function from a [io.coxswain.operator.view.ClusterView] to one [io.coxswain.operator.decision.Decision], which holds at most
/// one step and its reason. Each concern is one rule class.
/// The rules about the member list, volumes and rolling updates are in the subpackages `membership`, `volume` and `rollout`.
/// May use: `decision` and everything that it may use, `certificate`, `operation` and `task`.
/// Must not use: clients, clocks, threads, `observe` or `schema` (an architecture test checks this).
/// Used by: `controller`, and the CLI through [Forecast].
/// Invariants: the order of the rules in [Planner] is the policy. Membership changes and restarts of healthy members need a confirmed leader
/// and must leave a healthy quorum. The exceptions are those that the user asks for: hibernation, restore, quorum recovery, and the restart
/// of a one-member cluster.
/// Start reading at: [Planner], then [io.coxswain.operator.plan.membership.ScaleByOne].
@NullMarked
package io.coxswain.operator.plan;

import org.jspecify.annotations.NullMarked;
