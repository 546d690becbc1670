/// **Health: whether this member makes progress.**
///
/// Measures this member's links and lag, exchanges reports with the other members, and moves leadership off a sick or badly connected
/// leader. The rules are in `io.coxswain.diagnosis.health` (decision 090).
///
/// - The lane touches no disk, and keeps checking while the consensus lane is stuck.
/// - Time in which this member did not run is no evidence against a link.
///
/// Start reading at `HealthMonitor`.
@NullMarked
package io.coxswain.server.cluster.health;

import org.jspecify.annotations.NullMarked;
