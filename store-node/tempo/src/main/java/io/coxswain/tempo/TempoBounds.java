package io.coxswain.tempo;

/// Bounds that the user sets for the planner.
///
/// @param heartbeatMillisMin the shortest heartbeat interval
/// @param electionMillisMax the longest election timeout. Invariant: at least 5 times the shortest
///     heartbeat, or no timing would fit
public record TempoBounds(long heartbeatMillisMin, long electionMillisMax, Profile profile) {

  public TempoBounds {
    if (heartbeatMillisMin < 1) {
      throw new IllegalArgumentException(
          "heartbeatMillisMin must be >= 1, was " + heartbeatMillisMin);
    }
    if (electionMillisMax / Timing.HEARTBEATS_PER_ELECTION < heartbeatMillisMin
        || electionMillisMax > Timing.ELECTION_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "electionMillisMax must be from 5 times heartbeatMillisMin to %d, was %d"
              .formatted(Timing.ELECTION_MILLIS_MAX, electionMillisMax));
    }
  }

  /// Creates bounds in which a value of 0 selects the default.
  ///
  /// @throws IllegalArgumentException if no timeouts satisfy the bounds
  public static TempoBounds of(long heartbeatMillisMin, long electionMillisMax, Profile profile) {
    return new TempoBounds(
        heartbeatMillisMin == 0 ? profile.heartbeatMillisMin() : heartbeatMillisMin,
        electionMillisMax == 0 ? Timing.ELECTION_MILLIS_MAX : electionMillisMax,
        profile);
  }

  /// Clamps the given timeouts to these bounds.
  Timing clamp(long heartbeatMillis, long electionMillis, long jitterMillis) {
    long heartbeat =
        Math.clamp(
            heartbeatMillis,
            heartbeatMillisMin,
            electionMillisMax / Timing.HEARTBEATS_PER_ELECTION);
    long election =
        Math.clamp(electionMillis, Timing.HEARTBEATS_PER_ELECTION * heartbeat, electionMillisMax);
    return new Timing(
        heartbeat,
        election,
        Math.clamp(jitterMillis, Math.min(Timing.JITTER_MILLIS_MIN, election), election));
  }

  boolean allows(Timing timing) {
    return timing.heartbeatMillis() >= heartbeatMillisMin
        && timing.electionMillis() <= electionMillisMax;
  }
}
