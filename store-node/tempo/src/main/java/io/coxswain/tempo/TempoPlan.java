package io.coxswain.tempo;

import java.util.Optional;
import java.util.OptionalLong;

/// Answer of the planner.
///
/// @param change to be set now; empty: the timing stays
/// @param target what it would set if time had no say
/// @param settlesInMillis until the timeouts are lowered, if the cluster stays calm; empty if no decrease is pending
/// @param memory to be given back at the next call
public record TempoPlan(
    Optional<Target> change, Target target, OptionalLong settlesInMillis, TempoMemory memory) {}
