package io.coxswain.raft;

/// Supplies the core's random numbers, so that a seed makes it deterministic.
@FunctionalInterface
public interface RandomSource {
  /// A number in `[0, bound)`; `bound` is at least 1.
  long nextLongBelow(long bound);
}
