package io.coxswain.diagnosis;

import static io.coxswain.tempo.TempoFormula.formatMillis;

import io.coxswain.tempo.Profile;
import java.util.List;

/// The thresholds that measurements are compared with.
///
/// @param heartbeatMillis the current heartbeat interval, or the planner's target if that is
///     shorter, so that a finding never requires a longer timeout than the planner would choose
/// @param electionMillis the current election timeout
/// @param scale multiplies every threshold: 1 to raise a finding, less to keep it active
record Thresholds(long heartbeatMillis, long electionMillis, Profile profile, double scale) {
  /// etcd's default election timeout. A delay that needs a longer timeout than this is reported
  /// even if the current timeout is long enough.
  private static final double NOTABLE_MILLIS = 1000;

  private static final double LATENESS_MARGIN = 1.25;

  /// The fraction of the election timeout above which a gap in the leader's contact with a quorum
  /// counts as nearly causing an election.
  private static final double NEAR_MISS_SHARE = 0.6;

  boolean exceeds(double value, double limit) {
    return value > scale * limit;
  }

  /// The election timeout required to tolerate the delay.
  double requiredTimeoutMillis(double roundTripMillis, double delayMillis) {
    return delayMillis > 0
        ? LATENESS_MARGIN * (2 * heartbeatMillis + roundTripMillis + delayMillis)
        : 0;
  }

  /// Returns the election timeout that leaves a safe margin ([#NEAR_MISS_SHARE]) when a quorum's
  /// responses are late by `delayMillis`.
  double requiredTimeoutForQuorumGapMillis(double delayMillis) {
    return ((double) heartbeatMillis + delayMillis) / NEAR_MISS_SHARE;
  }

  boolean isWorthReporting(double neededTimeoutMillis) {
    return exceeds(neededTimeoutMillis, Math.min(NOTABLE_MILLIS, (double) electionMillis));
  }

  /// Creates a symptom that is harmful if `neededTimeoutMillis` exceeds the current election timeout.
  Symptom delaySymptom(
      Cause cause, List<Long> members, double neededTimeoutMillis, String evidence) {
    return new Symptom(
        cause,
        members,
        exceeds(neededTimeoutMillis, (double) electionMillis),
        neededTimeoutMillis,
        neededTimeoutMillis == 0
            ? evidence
            : "%s, which requires an election timeout of %s (currently %d ms)"
                .formatted(evidence, formatMillis(neededTimeoutMillis), electionMillis));
  }
}
