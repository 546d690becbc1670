package io.coxswain.server.version;

/// The replicated feature level.
///
/// @param incarnation tells apart clusters that were bootstrapped with the same flags; 0 at the lowest level
public record ClusterLevel(FeatureLevel level, long incarnation) {
  public static final ClusterLevel INITIAL = new ClusterLevel(FeatureLevel.LOWEST, 0);

  /// The result of a level entry. The level never falls, and the first incarnation ID stays.
  public ClusterLevel raisedTo(FeatureLevel next, long drawn) {
    return level.isBelow(next)
        ? new ClusterLevel(next, incarnation == 0 ? drawn : incarnation)
        : this;
  }
}
