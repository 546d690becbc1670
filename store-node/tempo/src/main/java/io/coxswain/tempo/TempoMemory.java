package io.coxswain.tempo;

import java.util.Set;

/// The planner's state between calls. It holds durations and no timestamps, so that one leader can
/// pass it to the next.
///
/// @param observedMillis how long the cluster has been measured
/// @param raiseWantedMillis how long longer timeouts have been needed
/// @param calmMillis how long shorter timeouts would have been enough, not counting disturbances
/// @param unchangedMillis the time since the planner last requested a change
/// @param excluded voters that are too far away for the timeouts that the others need; they should
///     not lead
public record TempoMemory(
    long observedMillis,
    long raiseWantedMillis,
    long calmMillis,
    long unchangedMillis,
    Hold hold,
    Set<String> excluded) {

  public TempoMemory {
    excluded = Set.copyOf(excluded);
  }

  TempoMemory afterChange(Hold next) {
    return new TempoMemory(observedMillis, raiseWantedMillis, calmMillis, 0, next, excluded);
  }

  /// Exponential backoff for lowering the timeouts. The delay doubles each time that they have to
  /// be raised again.
  ///
  /// @param lowerAfterMillis how long shorter timeouts must suffice before the current increase is
  ///     reverted; 0 if no increase is in effect
  /// @param raises the number of increases so far, including the current one
  public record Hold(long lowerAfterMillis, int raises) {

    /// The initial state, with no earlier increase of the timeouts.
    public static final Hold NONE = new Hold(0, 0);

    private static final long FIRST_MILLIS = 30_000;

    /// Caps the delay at about an hour.
    private static final int DOUBLINGS_MAX = 7;

    /// Records an increase. Consecutive increases without a decrease between them count as one.
    Hold afterIncrease() {
      return lowerAfterMillis > 0
          ? this
          : new Hold(FIRST_MILLIS << Math.min(raises, DOUBLINGS_MAX), raises + 1);
    }

    Hold afterDecrease() {
      return new Hold(0, raises);
    }

    long delayMillis() {
      return Math.max(FIRST_MILLIS, lowerAfterMillis);
    }
  }
}
