package io.coxswain.tempo;

/// The timeouts that fit a set of measurements.
///
/// @param timing the timeouts, rounded to the [Ladder] and within the configured bounds
/// @param binding the constraint that determined the election timeout
/// @param reason one sentence for the user that quotes the deciding measurement
public record Target(Timing timing, Binding binding, String reason) {}
