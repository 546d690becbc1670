package io.coxswain.raft;

/// The replicated heartbeat interval and election timeout. All members have the same values at the
/// same log index.
///
/// @param epoch incremented by each change; a change applies only if the current epoch is `epoch -
///     1`
/// @param heartbeatNanos the heartbeat interval
/// @param electionNanos how long a voter waits for the leader before campaigning, and how long a
///     leader waits for a quorum before stepping down
/// @param jitterNanos the range over which the members' election timers are spread
public record Timing(long epoch, long heartbeatNanos, long electionNanos, long jitterNanos) {
  /// etcd's documented rule: an election timeout is at least five heartbeat intervals, so that a
  /// few lost heartbeats do not cause an election.
  public static final int HEARTBEATS_PER_ELECTION_MIN = 5;

  /// Prevents overflow in timer arithmetic. It is far above any useful value (etcd allows 50 s).
  public static final long ELECTION_NANOS_MAX = 3_600_000_000_000L;

  public Timing {
    Checks.requireNonNegative("epoch", epoch);
    Checks.require(heartbeatNanos > 0, "heartbeatNanos must be > 0", heartbeatNanos);
    Checks.require(
        electionNanos / HEARTBEATS_PER_ELECTION_MIN >= heartbeatNanos,
        "electionNanos must be at least 5 x heartbeatNanos (" + heartbeatNanos + ")",
        electionNanos);
    Checks.require(
        electionNanos <= ELECTION_NANOS_MAX,
        "electionNanos must be at most " + ELECTION_NANOS_MAX,
        electionNanos);
    Checks.require(
        jitterNanos >= 0 && jitterNanos <= ELECTION_NANOS_MAX,
        "jitterNanos must be within 0.." + ELECTION_NANOS_MAX,
        jitterNanos);
  }
}
