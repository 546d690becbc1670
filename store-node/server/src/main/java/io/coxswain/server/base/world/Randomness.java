package io.coxswain.server.base.world;

/// A source of random numbers. In the simulation, it is derived from the seed of the run.
public interface Randomness {

  /// A uniformly distributed 64-bit number.
  long nextLong();
}
