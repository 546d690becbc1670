package io.coxswain.tempo;

import java.util.Set;

/// Memory of the planner from one call to the next. It holds durations and no moments, so that one leader can leave it to the next.
///
/// @param raiseWantedMillis for how long a longer timing has been wanted
/// @param calmMillis for how long a shorter one would have done, with nothing disturbing
/// @param unchangedMillis since the planner last asked for a change
/// @param leftOut voters that the target does not suit, because the others need a far shorter one; none of them should lead
public record TempoMemory(
    long raiseWantedMillis,
    long calmMillis,
    long unchangedMillis,
    Penalty penalty,
    Set<String> leftOut) {
  public TempoMemory {
    leftOut = Set.copyOf(leftOut);
  }

  /// After a false election the timeout is half as long again, for an hour; for twice as long after each that follows within a day, up to a day.
  ///
  /// @param floorMillis the election timeout that it asks for
  /// @param holdMillis for how long; 0: there was none
  /// @param ageMillis since that election
  public record Penalty(long floorMillis, long holdMillis, long ageMillis) {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

    Penalty renewed(long electionMillis) {
      long hold = ageMillis < holdMillis + DAY_MILLIS ? 2 * holdMillis : 0;
      return new Penalty(electionMillis * 3 / 2, Math.clamp(hold, HOUR_MILLIS, DAY_MILLIS), 0);
    }

    Penalty later(long millis) {
      return new Penalty(floorMillis, holdMillis, ageMillis + millis);
    }

    long remainingMillis() {
      return Math.max(0, holdMillis - ageMillis);
    }

    long floorNowMillis() {
      return remainingMillis() > 0 ? floorMillis : 0;
    }
  }
}
