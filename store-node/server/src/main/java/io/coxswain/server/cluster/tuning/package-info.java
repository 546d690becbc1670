/// **Timeout tuning, diagnosis and leader transfer to a healthier voter** (decision 032).
///
/// Collects this member's telemetry and, on the leader, that of all members. It passes the telemetry to `io.coxswain.diagnosis`, then carries out and
/// publishes the result. The package does not call the Raft core.
///
/// Timeouts are proposed only by the leader of the evaluated term, and only on top of the evaluated timing epoch. A member's local adjustment can
/// only lengthen its own election timer.
///
/// Start reading at `Tuner`.
@NullMarked
package io.coxswain.server.cluster.tuning;

import org.jspecify.annotations.NullMarked;
