package io.coxswain.server.sim.worlds;

import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.features.Coverage;

/// One run from its seed. Nine of ten are a [CombinedWorld]; the others are a [ChangedState] or a [TwoLevelWorld].
/// `docs/dev/simulation.md` lists the invariants.
final class Simulation {
  private final Coverage coverage = new Coverage();
  private final long seed;
  private final SimulatedCluster cluster;

  Simulation(long seed) {
    this.seed = seed;
    this.cluster = new SimulatedCluster(seed);
  }

  /// A fingerprint of everything that has happened.
  long trace() {
    return cluster.world().trace();
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  Coverage coverage() {
    return coverage;
  }

  void run() {
    try {
      if (ChangedState.isOf(seed)) {
        new ChangedState(cluster).run();
      } else if (TwoLevelWorld.isOf(seed)) {
        new TwoLevelWorld(cluster).run();
      } else {
        new CombinedWorld(seed, cluster, coverage).run();
      }
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError(
          "seed %d at %d ms; to see it again: testing/bin/sim --seed %d%n%s"
              .formatted(seed, cluster.world().ageNanos() / 1_000_000, seed, cluster.events()),
          failure);
    }
  }

  /// Most worlds begin with three members, some with five, few with one.
  static int size(long seed) {
    return switch (Math.floorMod(seed, 10)) {
      case 4 -> 1;
      case 2, 7 -> 5;
      default -> 3;
    };
  }
}
