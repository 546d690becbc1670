package io.coxswain.server.cluster.timing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.coxswain.raft.Timing;
import java.util.Optional;

/// Rejects an election timeout that this member's measurements show would cause endless elections.
/// Choosing a good timeout above that minimum is the planner's job. The proposer runs this check,
/// because applying a timeout change validates only its epoch.
public final class TimingFloor {
  /// The minimum election timeout, in round trips. The planner applies etcd's stricter rule of ten.
  private static final long ROUND_TRIPS_MIN = 5;

  /// etcd's bound on election timeouts.
  public static final long ELECTION_NANOS_MAX = 50_000_000_000L;

  private TimingFloor() {}

  /// The measurements that a timeout is checked against.
  ///
  /// @param pauses this member's process pauses
  /// @param contact its gaps in quorum contact as the leader; no samples if it never led
  /// @param quorumRoundTripNanos the round-trip time to its nearest quorum, or 0 if unknown
  public record MeasuredDelays(Figures pauses, Figures contact, long quorumRoundTripNanos) {}

  /// Returns an error message if the timeouts must not be proposed, and otherwise empty.
  public static Optional<String> rejectionReason(Timing wanted, MeasuredDelays measured) {
    if (wanted.electionNanos() > ELECTION_NANOS_MAX) {
      return Optional.of(
          "election timeout %d ms refused, because etcd's limit is %d ms. Choose a shorter timeout."
              .formatted(millis(wanted.electionNanos()), millis(ELECTION_NANOS_MAX)));
    }
    return rejectIfBelow(
            wanted, measured.pauses().p999Nanos(), "this member pauses for %d ms (p99.9)")
        .or(() ->
            rejectIfBelow(
                wanted,
                measured.contact().p999Nanos(),
                "this leader had no contact with a quorum for %d ms (p99.9)"))
        .or(() ->
            rejectIfBelow(
                wanted,
                ROUND_TRIPS_MIN * measured.quorumRoundTripNanos(),
                "five round trips to a quorum take %d ms"));
  }

  private static Optional<String> rejectIfBelow(Timing wanted, long floorNanos, String reason) {
    return wanted.electionNanos() >= floorNanos
        ? Optional.empty()
        : Optional.of(
            "election timeout %d ms refused, because %s. Choose a longer timeout."
                .formatted(millis(wanted.electionNanos()), reason.formatted(millis(floorNanos))));
  }

  private static long millis(long nanos) {
    return Math.ceilDiv(nanos, MILLISECONDS.toNanos(1));
  }
}
