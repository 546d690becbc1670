package io.coxswain.diagnosis.health;

/// The inputs from which one member's health is derived.
///
/// @param log how far this member's commit index lags behind the cluster's
/// @param disk how far this member's WAL lags behind the committed entries that it has received
/// @param apply how far this member's applied index lags, counting only entries that it holds and
///     that a quorum of other members has applied
/// @param starved whether this process runs too little to answer its clients in time
/// @param deadlineMillis how long a member may go without progress before it counts as sick
public record Observation(
    Connectivity cluster, Lag log, Lag disk, Lag apply, boolean starved, long deadlineMillis) {

  /// The longest time for which a stage of replication has been behind without any progress.
  public long stallMillis() {
    return Math.max(log.stallMillis(), Math.max(disk.stallMillis(), apply.stallMillis()));
  }

  /// How far one stage of replication is behind.
  ///
  /// @param ageMillis how long the oldest missing entry has been due
  /// @param spanMillis the time between the oldest and the newest missing entry; it grows only while the others make progress
  /// @param stallMillis how long the stage has been behind without any progress
  /// @param stuck whether it is behind, and has just fallen behind or made no progress since the previous check
  public record Lag(long ageMillis, long spanMillis, long stallMillis, boolean stuck) {
    public static final Lag NONE = new Lag(0, 0, 0, false);
  }
}
