package io.coxswain.tempo;

/// The timeouts that fit a set of measurements.
///
/// @param timing the timeouts, rounded to the [Ladder] and within the configured bounds
/// @param binding the constraint that determined the election timeout
/// @param reason one short sentence for the user that explains `timing`
public record Target(Timing timing, Binding binding, String reason) {}
