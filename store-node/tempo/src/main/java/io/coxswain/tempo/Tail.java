package io.coxswain.tempo;

/// The largest of some durations, in milliseconds.
///
/// @param exceedances how many lie above the threshold
/// @param meanExcessMillis by how much, on average
public record Tail(
    double longestMillis,
    double secondLongestMillis,
    int exceedances,
    double thresholdMillis,
    double meanExcessMillis) {
  /// Nothing was long.
  public static final Tail NONE = new Tail(0, 0, 0, 0, 0);

  /// So many exceedances say enough, however short the time.
  public static final int EXCEEDANCES_ENOUGH = 50;

  private static final double ACCIDENT_MILLIS_MAX = 1000;

  /// The longest, unless it stands alone: a machine that was frozen for a minute must not slow every fail-over for hours.
  public double expectedMillis() {
    return Math.min(longestMillis, Math.max(2 * secondLongestMillis, ACCIDENT_MILLIS_MAX));
  }

  /// The duration that is exceeded once in `periodMillis`, by peaks over threshold with an exponential tail (Coles, *Statistical Modeling of Extreme
  /// Values*, 4.3.3). At most twice [#expectedMillis()]: an hour says little about a month.
  ///
  /// @param observedMillis how long the durations were watched
  double returnLevelMillis(long observedMillis, long periodMillis) {
    if (exceedances == 0
        || (exceedances < EXCEEDANCES_ENOUGH && observedMillis < TempoPlanner.EVIDENCE_MILLIS)) {
      return 0;
    }
    double rate =
        (double) exceedances / Math.clamp(observedMillis, 1, TempoPlanner.EVIDENCE_MILLIS);
    return Math.min(
        thresholdMillis + meanExcessMillis * Math.log(rate * periodMillis), 2 * expectedMillis());
  }
}
