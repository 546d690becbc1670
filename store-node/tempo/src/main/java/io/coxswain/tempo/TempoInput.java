package io.coxswain.tempo;

/// Input of the planner.
///
/// @param current the current timeouts
/// @param disturbed whether a member is starting or catching up, or the membership is changing
/// @param elapsedMillis the time since the previous input
public record TempoInput(
    Measurements measured,
    Timing current,
    TempoBounds bounds,
    boolean disturbed,
    long elapsedMillis) {}
