package io.coxswain.server.cluster.timing;

/// Summary of a window of durations, in nanoseconds. Percentiles are rounded up by at most 1/16.
///
/// @param samples the number of samples; if it is 0, all other components are 0
/// @param maxNanos the exact maximum
/// @param secondLongestNanos the exact second longest duration, since the maximum may be an outlier
public record Figures(
    long samples,
    long p50Nanos,
    long p99Nanos,
    long p999Nanos,
    long maxNanos,
    long secondLongestNanos) {
  public static final Figures NONE = new Figures(0, 0, 0, 0, 0, 0);
}
