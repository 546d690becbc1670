/// **tuning — the leader tunes the timing, diagnoses, and gives way to a fitter voter** (decision 032).
///
/// Job: gather this member's telemetry; on the leader that of all; put it before `io.coxswain.diagnosis`; carry out and publish what that answers.
/// Must not touch: the core itself, any rule or limit.
/// Invariants: timings are proposed only as the leader of the term that was judged, on top of the epoch that was judged; what a member does to its own timer only widens it.
/// Start reading at: `Tuner`.
@NullMarked
package io.coxswain.server.tuning;

import org.jspecify.annotations.NullMarked;
