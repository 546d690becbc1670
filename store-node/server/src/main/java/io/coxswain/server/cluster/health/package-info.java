/// **Health: whether this member makes progress.**
///
/// Measures this member's links and lag, exchanges reports with the other members, and transfers
/// leadership away from a sick or badly connected leader. The rules are in
/// `io.coxswain.diagnosis.health` (decision 090).
///
/// - The health lane does no disk I/O, and keeps checking while the consensus lane is stuck.
/// - A pause of this process does not count as a link failure.
///
/// Start reading at `HealthMonitor`.
@NullMarked
package io.coxswain.server.cluster.health;

import org.jspecify.annotations.NullMarked;
