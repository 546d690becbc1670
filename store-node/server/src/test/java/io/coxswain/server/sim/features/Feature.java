package io.coxswain.server.sim.features;

import io.coxswain.server.sim.SeededRandomness;
import java.util.EnumSet;
import java.util.Set;

/// A feature or an administrative action that a seed may draw.
public enum Feature {
  USERS(0.5),
  TENANTS(0.5),
  LEASES(0.7),
  LARGE_VALUES(0.25),
  COMPACTION(0.75),
  BACKUPS(0.4),
  FEATURE_LEVELS(0.35),
  TIE_BREAKER(0.3),
  RECOVERY(0.25),
  RESTORE(0.25),
  MEMBERSHIP_CHANGES(0.67);

  private final double probability;

  Feature(double probability) {
    this.probability = probability;
  }

  /// Draws each one independently.
  public static Set<Feature> drawnBy(long seed) {
    SeededRandomness random = new SeededRandomness(~seed);
    Set<Feature> drawn = EnumSet.allOf(Feature.class);
    drawn.removeIf(feature -> !random.chance(feature.probability));
    return drawn;
  }
}
