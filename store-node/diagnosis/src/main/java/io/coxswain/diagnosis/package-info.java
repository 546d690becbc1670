/// **diagnosis: turns telemetry into findings, timeouts and a choice of leader.**
///
/// A finding names a problem, the member or link that causes it, and a remedy. The same measurements go to the timeout planner in `tempo`.
/// The leader runs the diagnosis every two seconds; while there is no leader, every member does. Logs, metrics, the operator and the CLI
/// show the result.
///
/// The code is pure: it uses `tempo` and the messages of `coxswain.telemetry.v1`, but no clock, thread, I/O or logger.
///
/// Invariants:
/// - A delay that the current election timeout tolerates is never reported as harmful.
/// - The network is blamed only on evidence ([LinkEvidence]), and never while a member at either end is starting or catching up.
/// - Members with similar measurements are never ineligible to lead.
///
/// Start reading at [Assessor], then [Cause].
@NullMarked
package io.coxswain.diagnosis;

import org.jspecify.annotations.NullMarked;
