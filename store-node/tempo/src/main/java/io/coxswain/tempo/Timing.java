package io.coxswain.tempo;

/// A heartbeat interval and the election timeout that goes with it.
///
/// @param heartbeatMillis milliseconds between a leader's heartbeats, 1 to 10 000
/// @param electionMillis milliseconds without a heartbeat after which a follower starts an
///     election. Invariant: at least 5 heartbeats, at most 50 000 (etcd's documented limits, which
///     its `config.go` checks at startup)
/// @param jitterMillis the range over which election timers are randomized, 1 to `electionMillis`
public record Timing(long heartbeatMillis, long electionMillis, long jitterMillis) {
  /// The minimum election timeout, in heartbeat intervals.
  public static final int HEARTBEATS_PER_ELECTION = 5;

  /// The longest election timeout.
  public static final long ELECTION_MILLIS_MAX = 50_000;

  /// The smallest range over which election timers are randomized.
  static final long JITTER_MILLIS_MIN = 50;

  public Timing {
    if (heartbeatMillis < 1) {
      throw new IllegalArgumentException("heartbeatMillis must be >= 1, was " + heartbeatMillis);
    }
    if (electionMillis < HEARTBEATS_PER_ELECTION * heartbeatMillis
        || electionMillis > ELECTION_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "electionMillis must be from 5 heartbeats (%d) to %d, was %d"
              .formatted(
                  HEARTBEATS_PER_ELECTION * heartbeatMillis, ELECTION_MILLIS_MAX, electionMillis));
    }
    if (jitterMillis < 1 || jitterMillis > electionMillis) {
      throw new IllegalArgumentException(
          "jitterMillis must be from 1 to electionMillis, was " + jitterMillis);
    }
  }

  /// Rounds nanosecond values to the nearest valid timeouts in whole milliseconds.
  public static Timing ofNanos(long heartbeat, long election, long jitter) {
    long millis =
        Math.clamp(Math.round(election / 1e6), HEARTBEATS_PER_ELECTION, ELECTION_MILLIS_MAX);
    return new Timing(
        Math.clamp(Math.round(heartbeat / 1e6), 1, millis / HEARTBEATS_PER_ELECTION),
        millis,
        Math.clamp(Math.round(jitter / 1e6), 1, millis));
  }

  /// Whether the heartbeat interval and election timeout are equal. A change of the jitter alone is
  /// not worth a Raft entry.
  public boolean equalsIgnoringJitter(Timing other) {
    return heartbeatMillis == other.heartbeatMillis && electionMillis == other.electionMillis;
  }

  @Override
  public String toString() {
    return heartbeatMillis + "/" + electionMillis + " ms";
  }
}
