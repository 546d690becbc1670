package io.coxswain.operator.storeclient;

import io.coxswain.tempo.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The leader's assessment of timing and health (decision 032).
///
/// @param target the timing that suits; empty: nothing was assessed yet
/// @param change the last that the leader has asked for
/// @param settlesIn until the last step down; empty: none is to come
/// @param findings the most harmful first
/// @param unfit voters that should not lead
/// @param complete whether every voter has reported
public record Tuning(
    Policy policy,
    Optional<Proposal> target,
    Optional<Proposal> change,
    Optional<Duration> settlesIn,
    List<Finding> findings,
    List<MemberId> leftOut,
    List<MemberId> unfit,
    boolean complete) {
  /// The most that a status holds.
  public static final int FINDINGS_MAX = 16;

  /// Whether and within which bounds the leader tunes; a bound of 0 is the standard one.
  public record Policy(
      boolean automatic, boolean fast, long minHeartbeatMillis, long maxElectionMillis) {}

  /// A timing, and why.
  ///
  /// @param epoch that it would begin
  public record Proposal(
      int heartbeatMillis, int electionMillis, String binding, String reason, long epoch) {
    public boolean sameBeat(Timing timing) {
      return heartbeatMillis == timing.heartbeatMillis()
          && electionMillis == timing.electionMillis();
    }
  }

  /// @param cause as a reason is spelt; a newer member may know others
  public record Finding(
      String cause, String culprit, boolean harmful, Instant since, String message) {
    public static Finding of(io.coxswain.api.telemetry.Finding wire) {
      return TuningWire.finding(wire);
    }
  }
}
