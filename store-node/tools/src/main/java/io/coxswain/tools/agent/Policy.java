package io.coxswain.tools.agent;

import io.coxswain.api.schedule.Schedule;
import io.coxswain.tools.archive.Retention;

/// The wishes for one cluster's backups.
///
/// @param clusterName written into manifests, for people
/// @param paused only requested snapshots are taken; nothing is shipped, and nothing removed
public record Policy(
    String clusterName,
    Schedule schedule,
    Retention retention,
    boolean pointInTime,
    boolean paused) {
  boolean ships() {
    return pointInTime && !paused;
  }
}
