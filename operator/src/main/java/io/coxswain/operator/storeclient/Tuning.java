package io.coxswain.operator.storeclient;

import io.coxswain.tempo.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The leader's assessment of timeouts and health (decision 032).
///
/// @param target the recommended timeouts; empty before the first assessment
/// @param change the last timeout change that the leader proposed
/// @param settlesIn the time until the timeouts are lowered; empty if no decrease is pending
/// @param findings the findings, most harmful first
/// @param unfit the voters that are ineligible to lead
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
  /// The maximum number of findings in a StoreCluster's status.
  public static final int FINDINGS_MAX = 16;

  /// Whether the leader tunes the timeouts, and within which bounds. A bound of 0 selects the
  /// default.
  public record Policy(
      boolean automatic, boolean fast, long minHeartbeatMillis, long maxElectionMillis) {}

  /// Proposed timeouts and the reason for them.
  ///
  /// @param epoch the timing epoch that the change would start
  public record Proposal(
      int heartbeatMillis, int electionMillis, String binding, String reason, long epoch) {
    public boolean hasSameTimeouts(Timing timing) {
      return heartbeatMillis == timing.heartbeatMillis()
          && electionMillis == timing.electionMillis();
    }
  }

  /// @param cause a CamelCase name like a condition reason; newer members may report unknown causes
  public record Finding(
      String cause, String culprit, boolean harmful, Instant since, String message) {
    public static Finding of(io.coxswain.api.telemetry.Finding wire) {
      return TuningWire.finding(wire);
    }
  }
}
