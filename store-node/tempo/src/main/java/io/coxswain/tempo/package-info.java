/// **tempo: computes the heartbeat interval and the election timeout from measurements.**
///
/// This package decides which timeouts fit the measurements and when to change them. `diagnosis` calls it on the leader.
///
/// The code is pure: it uses no clock, thread, I/O or logger. Each input carries the elapsed time, and the caller passes the returned
/// [TempoMemory] to the next call.
///
/// Invariants:
/// - The election timeout is at least five heartbeat intervals and at most 50 s ([Timing]).
/// - Planned timeouts are within the configured bounds.
/// - Without recurring stalls, a longer round trip never results in a shorter timeout.
/// - Once a planned change is applied, the same input asks for no further change.
///
/// Start reading at [TempoFormula] (which timeouts) and [StallModel] (what a timeout costs), then [TempoPlanner] (when to change them).
@NullMarked
package io.coxswain.tempo;

import org.jspecify.annotations.NullMarked;
