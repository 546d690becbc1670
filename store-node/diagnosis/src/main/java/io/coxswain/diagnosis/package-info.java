/// **diagnosis — telemetry in; findings, a timing and a fitter leader out.**
///
/// Job: say what ails a cluster, who is to blame and what to do; put the same measurements before the timing planner.
/// May touch: `tempo`, and the messages of `coxswain.telemetry.v1` as values. Must not touch: clocks, threads, I/O, loggers.
/// Called by: the leader, every two seconds; every member while nobody leads. Logs, metrics, the operator and the command line show its answer.
/// Invariants: lateness that the timing in force covers is never called harmful; members that are alike are never unfit.
/// Start reading at: [Assessor], then [Cause].
@NullMarked
package io.coxswain.diagnosis;

import org.jspecify.annotations.NullMarked;
