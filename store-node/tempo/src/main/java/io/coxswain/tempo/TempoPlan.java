package io.coxswain.tempo;

import java.util.Optional;
import java.util.OptionalLong;

/// Output of the planner.
///
/// @param change the timeouts to apply, or empty to keep the current ones
/// @param target the ideal timeouts, ignoring the delays between changes
/// @param settlesInMillis the time until the timeouts are lowered if conditions stay the same;
///     empty if no decrease is pending
/// @param memory the state to pass to the next call
public record TempoPlan(
    Optional<Target> change, Target target, OptionalLong settlesInMillis, TempoMemory memory) {}
