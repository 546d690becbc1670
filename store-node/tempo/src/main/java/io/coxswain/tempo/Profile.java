package io.coxswain.tempo;

/// How readily the cluster changes its leader to shorten a stall.
public enum Profile {
  /// Follows etcd's documented rules unless the leader keeps stalling.
  STANDARD(50, 10, 210),
  /// Allows an election timeout of five round trips instead of etcd's ten, and so replaces a
  /// stalled leader sooner.
  FAST(20, 5, 50);

  private final long heartbeatMillisMin;
  private final int roundTrips;
  private final long changePenaltyMillis;

  Profile(long heartbeatMillisMin, int roundTrips, long changePenaltyMillis) {
    this.heartbeatMillisMin = heartbeatMillisMin;
    this.roundTrips = roundTrips;
    this.changePenaltyMillis = changePenaltyMillis;
  }

  /// The default lower bound of the heartbeat interval.
  public long heartbeatMillisMin() {
    return heartbeatMillisMin;
  }

  /// The election timeout of a cluster without stalls, in round trips.
  public int roundTripsPerElectionTimeout() {
    return roundTrips;
  }

  /// A penalty added to the measured cost of a leader change, to prevent flapping.
  long leaderChangePenaltyMillis() {
    return changePenaltyMillis;
  }
}
