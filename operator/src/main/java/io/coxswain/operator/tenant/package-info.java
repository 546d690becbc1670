/// **tenant — computes the limits that a cluster should have.**
///
/// Job: turn the limits in the spec into tenants ([WantedTenants]), and compare them with those in the store ([TenantPlan]).
/// May use: `assess`, `backup`, `user` and `view`. Must not use: clients, clocks or threads.
/// Used by: `plan` and `status`.
/// Invariants: the operator changes only tenants whose names start with `coxswain:`. An entry that cannot be applied keeps its previous limits.
/// Start reading at: [TenantPlan].
@NullMarked
package io.coxswain.operator.tenant;

import org.jspecify.annotations.NullMarked;
