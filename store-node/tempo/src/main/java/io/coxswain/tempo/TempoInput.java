package io.coxswain.tempo;

import java.util.Optional;

/// Input of the planner.
///
/// @param current the timing in force
/// @param disturbed whether the leader is new, or a snapshot is on its way
/// @param deposed a leader that was replaced although it was alive; told once for each election
/// @param elapsedMillis since the last input
public record TempoInput(
    Measurements measured,
    Timing current,
    TempoBounds bounds,
    boolean disturbed,
    Optional<String> deposed,
    long elapsedMillis) {}
