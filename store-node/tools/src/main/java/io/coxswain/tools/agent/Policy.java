package io.coxswain.tools.agent;

import io.coxswain.api.schedule.Schedule;
import io.coxswain.tools.archive.Retention;

/// The backup settings of one cluster.
///
/// @param clusterName recorded in manifests, for information only
/// @param paused if true, only requested snapshots are taken, the Raft log is not archived, and
///     nothing is pruned
public record Policy(
    String clusterName,
    Schedule schedule,
    Retention retention,
    boolean pointInTime,
    boolean paused) {
  boolean shipsLog() {
    return pointInTime && !paused;
  }
}
