package io.coxswain.tempo;

import java.util.Set;

/// What the planner remembers between calls. It holds durations and no instants, so that one leader can pass it to the next.
///
/// @param observedMillis how long the cluster has been measured
/// @param raiseWantedMillis how long longer timeouts have been needed
/// @param calmMillis how long shorter timeouts would have been enough, not counting disturbances
/// @param unchangedMillis since the planner last asked for a change
/// @param leftOut voters that are too far away for the timeouts that the others need; they should not lead
public record TempoMemory(
    long observedMillis,
    long raiseWantedMillis,
    long calmMillis,
    long unchangedMillis,
    Hold hold,
    Set<String> leftOut) {

  public TempoMemory {
    leftOut = Set.copyOf(leftOut);
  }

  TempoMemory changed(Hold next) {
    return new TempoMemory(observedMillis, raiseWantedMillis, calmMillis, 0, next, leftOut);
  }

  /// Delays a decrease for twice as long each time that the timeouts had to go up again.
  ///
  /// @param lowerAfterMillis the calm time that the present increase needs to be undone; 0 if there is none
  /// @param raises how many increases were undone or are in force
  public record Hold(long lowerAfterMillis, int raises) {

    /// No increase is remembered.
    public static final Hold NONE = new Hold(0, 0);

    private static final long FIRST_MILLIS = 30_000;

    /// Gives about an hour.
    private static final int DOUBLINGS_MAX = 7;

    /// Further steps of one increase count once.
    Hold raised() {
      return lowerAfterMillis > 0
          ? this
          : new Hold(FIRST_MILLIS << Math.min(raises, DOUBLINGS_MAX), raises + 1);
    }

    Hold lowered() {
      return new Hold(0, raises);
    }

    long millis() {
      return Math.max(FIRST_MILLIS, lowerAfterMillis);
    }
  }
}
