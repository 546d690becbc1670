package io.coxswain.tempo;

/// How readily the cluster changes its leader to shorten a stall.
public enum Profile {
  /// Follows etcd's documented rules unless the leader keeps stalling.
  STANDARD(50, 300, 10, 210),
  /// Allows an election timeout of five round trips instead of etcd's ten, and a lower minimum, so
  /// it replaces a stalled leader sooner.
  FAST(20, 160, 5, 50);

  private final long heartbeatMillisMin;
  private final long electionMillisMin;
  private final int roundTrips;
  private final long changePenaltyMillis;

  Profile(
      long heartbeatMillisMin, long electionMillisMin, int roundTrips, long changePenaltyMillis) {
    this.heartbeatMillisMin = heartbeatMillisMin;
    this.electionMillisMin = electionMillisMin;
    this.roundTrips = roundTrips;
    this.changePenaltyMillis = changePenaltyMillis;
  }

  /// The default lower bound of the heartbeat interval.
  public long heartbeatMillisMin() {
    return heartbeatMillisMin;
  }

  /// The shortest election timeout that tuning chooses.
  public long electionMillisMin() {
    return electionMillisMin;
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
