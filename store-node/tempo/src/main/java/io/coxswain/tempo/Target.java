package io.coxswain.tempo;

/// The timeouts that fit a set of measurements.
///
/// @param timing on the ladder and within the bounds
/// @param binding what decided the election timeout
/// @param reason one sentence for the user, with the measurement that decided
public record Target(Timing timing, Binding binding, String reason) {}
