package io.coxswain.diagnosis;

import static io.coxswain.tempo.TempoFormula.millis;

import io.coxswain.tempo.Profile;
import java.util.List;

/// The limits that measurements are held against.
///
/// @param heartbeatMillis the one in force, or the planner's if that is shorter: then no more is asked for than the planner does
/// @param electionMillis in force
/// @param scale of every limit: 1 for a finding to begin, less for it to last
record Limits(long heartbeatMillis, long electionMillis, Profile profile, double scale) {
  /// Lateness that etcd's default would not cover is worth knowing, also when the timing in force does.
  private static final double NOTABLE_MILLIS = 1000;

  private static final double LATENESS_MARGIN = 1.25;

  /// The share of the election timeout that a gap in the contact with a quorum may reach before it is a near miss.
  private static final double NEAR_MISS_SHARE = 0.6;

  boolean exceeds(double value, double limit) {
    return value > scale * limit;
  }

  /// The election timeout that a delay asks for.
  double needed(double roundTripMillis, double delayMillis) {
    return delayMillis > 0
        ? LATENESS_MARGIN * (2 * heartbeatMillis + roundTripMillis + delayMillis)
        : 0;
  }

  /// The election timeout under which such a delay of the contact with a quorum is no near miss.
  double neededForContact(double delayMillis) {
    return ((double) heartbeatMillis + delayMillis) / NEAR_MISS_SHARE;
  }

  boolean isNotable(double neededMillis) {
    return exceeds(neededMillis, Math.min(NOTABLE_MILLIS, (double) electionMillis));
  }

  /// A symptom that is harmful unless the timing covers it.
  Symptom lateness(Cause cause, List<Long> members, double neededMillis, String what) {
    return new Symptom(
        cause,
        members,
        exceeds(neededMillis, (double) electionMillis),
        neededMillis,
        neededMillis == 0
            ? what
            : "%s, which requires an election timeout of %s (currently %d ms)"
                .formatted(what, millis(neededMillis), electionMillis));
  }
}
