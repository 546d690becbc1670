/// **operator — the process that turns StoreClusters into running clusters.**
///
/// Job: read the settings from the environment, wire the packages together, run the leader election, and serve probes and metrics.
/// May use: every package of the operator. Makes no decisions about clusters.
/// Used by: the `coxswain-operator` launcher.
/// Invariants: one replica per Helm release holds the Lease and reconciles, and it exits if it loses the Lease.
/// It releases the Lease only after its last reconcile. A standby replica reports ready;
/// otherwise a rolling update of the operator could not finish.
/// Start reading at: [Main].
@NullMarked
package io.coxswain.operator;

import org.jspecify.annotations.NullMarked;
