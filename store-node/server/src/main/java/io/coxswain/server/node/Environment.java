package io.coxswain.server.node;

import io.coxswain.server.disk.ReservedDisk;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.world.Clock;
import io.coxswain.server.world.Randomness;
import io.coxswain.server.world.StateStore;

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
