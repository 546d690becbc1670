package io.coxswain.server.node;

import io.coxswain.server.base.disk.ReservedDisk;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.Randomness;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.Ledger;

/// The system resources of one member, either real or simulated.
///
/// @param disk rooted at the data directory
/// @param memory the memory budget and its current usage
public record Environment(
    ReservedDisk disk,
    StateStore.Opener stores,
    Clock clock,
    Randomness randomness,
    Ledger memory) {}
